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
            (_, _, code) -> audited.add(code),
            services.keySet(),
            (owner, request) -> {
              if (request.has("set")) {
                services.get(owner).set("level", request.get("set"));
              }
              return Future.succeededFuture(services.get(owner).deepCopy());
            },
            6);
  }

  @Test
  void noLevelRisesWhileAnOlderProcessOfAnyServiceRuns() {
    machines.put("highest", 5);

    assertThat(post(ADMIN, "{}").result().body().path("highest").asInt()).isEqualTo(5);
    assertThat(post(ADMIN, "{\"level\":6,\"force\":true}").cause())
        .hasMessageContaining(
            "do not support feature level 6 are still running (services: machine)");
    assertThat(storedLevels()).containsOnly(5);

    machines.put("highest", 6);
    assertThat(post(ADMIN, "{\"level\":6}").result().body().path("level").asInt()).isEqualTo(6);
    assertThat(storedLevels()).containsOnly(6);
    assertThat(audited).containsExactly(409, 200);
  }

  @Test
  void aLevelThatObjectsUseFallsOnlyByForce() {
    post(ADMIN, "{\"level\":6}");
    machines.putArray("users").add("Machine default/m uses the field spec.colour");

    assertThat(post(ADMIN, "{\"level\":5}").cause()).hasMessageContaining("Machine default/m uses");
    assertThat(storedLevels()).containsOnly(6);

    post(ADMIN, "{\"level\":5,\"force\":true}");
    assertThat(storedLevels()).containsOnly(5);
  }

  @Test
  void onlyAnAdministratorSetsALevelAndOnlyOneThatExists() {
    assertThat(post(new User("edith", "", List.of()), "{\"level\":6}").cause())
        .hasMessageContaining("cannot set resource \"featurelevels\"");
    assertThat(List.of("7", "\"6\"", "null"))
        .allSatisfy(level ->
            assertThat(post(ADMIN, "{\"level\":" + level + "}").cause())
                .hasMessageContaining("expected a number from 5 to 6"));
    assertThat(storedLevels()).containsOnly(5);
  }

  @Test
  void noLevelFallsBelowTheFirstEvenByForce() {
    assertThat(List.of(4, 1, 0))
        .allSatisfy(level ->
            assertThat(post(ADMIN, "{\"force\":true,\"level\":" + level + "}").cause())
                .hasMessageContainingAll(
                    "no feature level below 5; found " + level, "restore the data"));
    assertThat(storedLevels()).containsOnly(5);
    assertThat(audited).containsOnly(400);
  }

  private List<Integer> storedLevels() {
    return services.values().stream().map(service -> service.path("level").asInt()).toList();
  }

  private Future<Answer> post(User user, String body) {
    return levels.answer(
        user, ApiPath.parse(Features.PATH).orElseThrow(), body.getBytes(StandardCharsets.UTF_8));
  }

  private static ObjectNode newService() {
    return Mapper.json().createObjectNode().put("level", 5).put("highest", 6);
  }
}
