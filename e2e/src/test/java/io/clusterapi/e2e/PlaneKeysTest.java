package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.StateFolder;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The services' token and the key of stored Secrets are replaced as the manual says. */
@Tag("long")
class PlaneKeysTest {
  private static final Map<Component, String> PATHS =
      Map.of(
          Component.CLUSTER,
          "/apis/" + TestCluster.CORE + "/clusters",
          Component.MACHINE,
          "/apis/" + TestCluster.CORE + "/machines",
          Component.CONTROL_PLANE,
          "/api/v1/namespaces");
  private static final String NEW_TOKEN = "the-token-after-the-rotation";
  private static final String NEW_KEY = "B".repeat(42) + "A=";

  @Test
  void noRequestFailsAndTheOldKeysAreNeitherAcceptedNorNeeded() throws Exception {
    try (Stack stack =
        Stack.start(
            Files.createTempDirectory(Path.of("target"), "plane-keys-"),
            List.of("aws"),
            Map.of())) {
      LocalStack local = stack.local();
      StateFolder state = local.options().state();
      TestCluster shop = new TestCluster(stack, "default", "shop").apply(1, 1).awaitReady(1, 1);
      String kubeconfig = shop.kubeconfig();
      String oldToken = Files.readString(state.internalToken()).strip();
      String oldKey = Files.readString(state.secretsKey()).strip();

      ApiClient account =
          ApiClient.of(
              Files.writeString(
                  state.root().resolve("ci.kubeconfig"),
                  Commands.clusterctl(local.kubeconfig(), 0, "get account ci --role view")));

      try (Caller user = Caller.start(shop::kubeconfig)) {
        write(state.internalToken(), oldToken, NEW_TOKEN);
        write(state.secretsKey(), oldKey, NEW_KEY);
        until(
            "the new token counts",
            () -> allAnswer(local, NEW_TOKEN, 200) && countGatewayReloads(local) == 1);

        write(state.internalToken(), NEW_TOKEN, oldToken);
        write(state.secretsKey(), NEW_KEY, oldKey);
        shop.scaleWorkers(2);
        until(
            "the Secrets are sealed again",
            () ->
                Pattern.compile("\\b[1-9]\\d* stored Secrets used an older key")
                    .matcher(Files.readString(local.logFile(Component.CONTROL_PLANE)))
                    .find());
        until("the gateway sends the new token", () -> countGatewayReloads(local) == 2);
        assertThat(account.get(TestCluster.CORE, "Cluster", "default", "shop")).isPresent();

        write(state.internalToken(), NEW_TOKEN);
        until("the old token is refused", () -> allAnswer(local, oldToken, 401));
        until("the gateway drops the old token", () -> countGatewayReloads(local) == 3);
        assertThatThrownBy(() -> account.get(TestCluster.CORE, "Cluster", "default", "shop"))
            .hasMessageContaining("its signing key was retired");
        shop.awaitReady(1, 2);
        assertThat(user.calls()).isGreaterThan(20);
        assertThat(user.failures()).isEmpty();
      }

      write(state.secretsKey(), NEW_KEY);
      local.kill(Component.CONTROL_PLANE);
      local.startService(Component.CONTROL_PLANE);
      shop.scaleWorkers(3);
      assertThat(shop.awaitReady(1, 3).kubeconfig()).isEqualTo(kubeconfig);
    }
  }

  private static void until(String fact, Callable<Boolean> holds) {
    await(fact).atMost(Settings.patience().plusMinutes(1)).until(holds);
  }

  private static long countGatewayReloads(LocalStack local) throws IOException {
    return Files.readString(local.logFile(Component.GATEWAY))
        .lines()
        .filter(line -> line.contains("capi.internal.token-file") && line.contains("read again"))
        .count();
  }

  private static void write(Path file, String... keys) {
    StateFolder.writePrivately(file, String.join("\n", keys) + "\n");
  }

  private static boolean allAnswer(LocalStack local, String token, int status) throws IOException {
    for (Component owner : PATHS.keySet()) {
      HttpURLConnection call =
          (HttpURLConnection)
              local.address(owner).resolve(PATHS.get(owner)).toURL().openConnection();
      call.setRequestProperty("Authorization", "Bearer " + token);
      if (call.getResponseCode() != status) {
        return false;
      }
    }
    return true;
  }
}
