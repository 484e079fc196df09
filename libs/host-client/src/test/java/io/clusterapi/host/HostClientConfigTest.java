package io.clusterapi.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.Config;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostClientConfigTest {
  @TempDir Path folder;

  @Test
  void withoutAHostThereIsNoClient() {
    assertThatThrownBy(() -> new HostClientConfig().produce(new SmallRyeConfigBuilder().build()))
        .hasMessageContaining("capi.host.enabled");
  }

  @Test
  void theClientReadsNoKubeconfig() throws IOException {
    Path kubeconfig =
        Files.writeString(
            folder.resolve("kubeconfig"),
            """
            current-context: other
            contexts: [{name: other, context: {cluster: other, user: other, namespace: other}}]
            clusters: [{name: other, cluster: {server: "https://127.0.0.1:2", insecure-skip-tls-verify: true}}]
            users: [{name: other, user: {token: other}}]
            """);
    Path token = Files.writeString(folder.resolve("token"), "own\n");
    System.setProperty(Config.KUBERNETES_KUBECONFIG_FILE, kubeconfig.toString());
    try {
      Config config =
          HostClientConfig.of(
                  new HostSettings(
                      URI.create("https://127.0.0.1:1"), token, folder.resolve("ca.crt")),
                  "capi-gateway")
              .refresh();

      assertThat(config.getMasterUrl()).isEqualTo("https://127.0.0.1:1/");
      assertThat(config.getOauthTokenProvider().getToken()).isEqualTo("own");
      assertThat(config.getCurrentContext()).isNull();
      assertThat(config.isTrustCerts()).isFalse();
    } finally {
      System.clearProperty(Config.KUBERNETES_KUBECONFIG_FILE);
    }
  }
}
