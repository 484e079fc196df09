package io.clusterapi.gateway.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Roles;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.gateway.api.ApiPaths;
import io.clusterapi.gateway.api.WriteReview;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.usage.Need;
import io.clusterapi.model.usage.ObjectUser;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdentityUsersTest {
  @TempDir Path folder;

  @Test
  void theWarningNamesOnlyTheClustersThatTheUserMayRead() throws IOException {
    assertThat(warn("capi:admins"))
        .singleElement()
        .asString()
        .endsWith("AWSCluster a/shop, AWSCluster b/shop");
    assertThat(warn("team-b"))
        .singleElement()
        .asString()
        .endsWith(": AWSCluster b/shop and 1 more");
    assertThat(warn("strangers")).isEmpty();
  }

  private List<String> warn(String group) throws IOException {
    Path roles =
        Files.writeString(
            folder.resolve("roles.yaml"),
            "grants: [{groups: [team-b], namespaces: [b], role: view}]");
    List<ObjectUser> users =
        Stream.of("a", "b")
            .map(namespace ->
                new ObjectUser(
                    Groups.INFRASTRUCTURE,
                    "AWSCluster",
                    namespace,
                    "shop",
                    "shop",
                    Need.CREDENTIALS,
                    false,
                    false))
            .toList();
    Kind kind = Kinds.find(Groups.INFRASTRUCTURE, "AWSClusterRoleIdentity").orElseThrow();
    ApiCall call =
        ApiCall.of(
            "DELETE", kind, ApiPaths.of(kind, "", "prod"), new User("eve", "", List.of(group)));
    List<String> warnings = new ArrayList<>();
    new IdentityUsers(
            new Authorization(Roles.read(Optional.of(roles.toString())), Optional.empty()),
            (_, _) -> Future.succeededFuture(Mapper.valueToTree(new ObjectUser.Found(users))))
        .validate(
            new WriteReview.Change(
                call,
                WriteReview.Operation.DELETE,
                null,
                Mapper.json().createObjectNode(),
                warnings));
    return warnings;
  }
}
