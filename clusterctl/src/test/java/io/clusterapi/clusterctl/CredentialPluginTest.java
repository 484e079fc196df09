package io.clusterapi.clusterctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CredentialPluginTest {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

  @TempDir private Path folder;

  @Test
  void aTokenIsUsedUntilItIsAboutToExpire() throws IOException {
    CredentialPlugin plugin =
        plugin(
            """
            echo "$KUBERNETES_EXEC_INFO" >> "$0.calls"
            echo '{"status":{"token":"'$PROFILE'","expirationTimestamp":"2026-01-01T12:15:00Z"}}'
            """);

    assertThat(plugin.credential(NOON).token()).contains("prod");
    plugin.credential(NOON.plusSeconds(600));
    assertThat(Files.readAllLines(folder.resolve("log in.calls")))
        .singleElement()
        .asString()
        .contains("ExecCredential", "https://127.0.0.1:1");
    plugin.credential(NOON.plusSeconds(890));
    assertThat(Files.readAllLines(folder.resolve("log in.calls"))).hasSize(2);
  }

  @Test
  void theTokenReachesTheServerAndArgumentsReachThePluginUnchanged() throws IOException {
    Path script =
        Files.writeString(
            folder.resolve("plugin"),
            """
            [ "$1" = 'a;b $HOME' ] && echo '{"status":{"token":"secret-token"}}'
            """);
    try (FakeApi server = new FakeApi()) {
      Path file = server.kubeconfig(folder);
      Files.writeString(
          file,
          Files.readString(file)
              .replace(
                  "token: secret-token",
                  "exec: {command: sh, args: ['%s', 'a;b $HOME']}".formatted(script)));

      assertThat(ApiClient.of(file).serverVersion()).isEqualTo(server.gitVersion);
    }
  }

  @Test
  void aFailureNamesThePluginAndNotItsOutput() {
    assertThatThrownBy(() -> plugin("exit 3").credential(NOON))
        .hasMessageContainingAll("\"sh\"", "exit code 3");
    assertThatThrownBy(() -> plugin("echo a-secret").credential(NOON))
        .hasMessageContaining("status.token")
        .hasMessageNotContaining("a-secret");
  }

  @Test
  void theKubeconfigInASecretRunsNoProgram() throws IOException {
    plugin("exit 0");
    ObjectNode secret = JsonNodeFactory.instance.objectNode();
    secret.putObject("data").put("value", Files.readAllBytes(folder.resolve("config")));

    assertThatThrownBy(() -> Kubeconfig.ofSecret(secret))
        .hasMessageContaining("uses an exec plugin");
  }

  private CredentialPlugin plugin(String script) throws IOException {
    String config =
        """
        current-context: x
        contexts: [{name: x, context: {cluster: c, user: u}}]
        clusters: [{name: c, cluster: {server: 'https://127.0.0.1:1'}}]
        users:
        - name: u
          user:
            exec:
              apiVersion: client.authentication.k8s.io/v1
              command: sh
              args: ['%s']
              env: [{name: PROFILE, value: prod}]
              provideClusterInfo: true
              interactiveMode: Never
        """
            .formatted(Files.writeString(folder.resolve("log in"), script));
    return Kubeconfig.read(Files.writeString(folder.resolve("config"), config), Optional.empty())
        .plugin()
        .orElseThrow();
  }
}
