package io.clusterapi.gateway.routing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Roles;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.feature.Features;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FeatureLevelsTest {

  private static final User ADMIN = new User("root", "", List.of(User.ADMINS));

  private final ObjectNode machines = newService();
  private final Map<Owner, ObjectNode> services =
      Map.of(Owner.CLUSTER, newService(), Owner.MACHINE, machines);
  private final List<Integer> audited = new ArrayList<>();
  private FeatureLevels levels;

  @BeforeEach
  void serve(@TempDir Path folder) throws IOException {
    Path roles =
        Files.writeString(
            folder.resolve("roles.yaml"),
            "grants: [{users: [edith], namespaces: ['*'], role: edit}]");
    levels =
        new FeatureLevels(
            new Authorization(Roles.read(Optional.of(roles.toString())), Optional.empty()),
            (user, right, code) -> audited.add(code),
            services.keySet(),
            (owner, request) -> {
              if (request.has("set")) {
                services.get(owner).set("level", request.get("set"));
              }
              return Future.succeededFuture(services.get(owner).deepCopy());
            },
            2);
  }

  @Test
  void noLevelRisesWhileAnOlderProcessOfAnyServiceRuns() {
    machines.put("highest", 1);

    assertThat(post(ADMIN, "{}").result().body().path("highest").asInt()).isOne();
    assertThat(post(ADMIN, "{\"level\":2,\"force\":true}").cause())
        .hasMessageContaining(
            "do not support feature level 2 are still running (services: machine)");
    assertThat(storedLevels()).containsOnly(1);

    machines.put("highest", 2);
    assertThat(post(ADMIN, "{\"level\":2}").result().body().path("level").asInt()).isEqualTo(2);
    assertThat(storedLevels()).containsOnly(2);
    assertThat(audited).containsExactly(409, 200);
  }

  @Test
  void aLevelThatObjectsUseFallsOnlyByForce() {
    post(ADMIN, "{\"level\":2}");
    machines.putArray("users").add("Machine default/m uses the field spec.colour");

    assertThat(post(ADMIN, "{\"level\":1}").cause()).hasMessageContaining("Machine default/m uses");
    assertThat(storedLevels()).containsOnly(2);

    post(ADMIN, "{\"level\":1,\"force\":true}");
    assertThat(storedLevels()).containsOnly(1);
  }

  @Test
  void onlyAnAdministratorSetsALevelAndOnlyOneThatExists() {
    assertThat(post(new User("edith", "", List.of()), "{\"level\":2}").cause())
        .hasMessageContaining("cannot set resource \"featurelevels\"");
    assertThat(List.of("3", "0", "\"2\"", "null"))
        .allSatisfy(
            level ->
                assertThat(post(ADMIN, "{\"level\":" + level + "}").cause())
                    .hasMessageContaining("expected a number from 1 to 2"));
    assertThat(storedLevels()).containsOnly(1);
  }

  private List<Integer> storedLevels() {
    return services.values().stream().map(service -> service.path("level").asInt()).toList();
  }

  private Future<Answer> post(User user, String body) {
    return levels.answer(
        user, ApiPath.parse(Features.PATH).orElseThrow(), body.getBytes(StandardCharsets.UTF_8));
  }

  private static ObjectNode newService() {
    return Mapper.json().createObjectNode().put("level", 1).put("highest", 2);
  }
}
