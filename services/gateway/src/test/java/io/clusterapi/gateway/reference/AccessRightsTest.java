package io.clusterapi.gateway.reference;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.Authorization;
import io.clusterapi.gateway.access.Roles;
import io.clusterapi.gateway.access.User;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.operations.AccessGrant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessRightsTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "viewer, viewer, view, ''",
    "viewer, viewer, admin, 'access: [admin]'",
    "viewer, boss, view, spec.user",
    "editor, editor, view, 'access: [view]'",
    "stranger, stranger, view, cannot assume",
    "boss, boss, admin, ''",
    "boss, viewer, view, spec.user"
  })
  void aUserGetsOnlyTheirOwnNameAndRoles(String writer, String named, String role, String refusal)
      throws IOException {
    Path roles =
        Files.writeString(
            folder.resolve("roles.yaml"),
            """
            grants:
            - {users: [viewer], namespaces: [team], access: [view]}
            - {users: [editor], namespaces: [team], role: edit}
            - {users: [stranger], namespaces: [other], role: admin, access: [view]}
            - {users: [boss], namespaces: [team], role: admin}
            """);
    Kind kind = Kinds.of(AccessGrant.class);
    ObjectNode grant = ReferenceRightsTest.empty(kind);
    grant.putObject("spec").put("clusterName", "web").put("user", named).put("role", role);
    AccessRights rights =
        new AccessRights(
            new Authorization(Roles.read(Optional.of(roles.toString())), Optional.empty()));

    String answer =
        ReferenceRightsTest.refusal(rights, new User(writer, "", List.of()), kind, grant, null);

    assertThat(answer).contains(refusal);
    assertThat(answer.isEmpty()).isEqualTo(refusal.isEmpty());
  }
}
