package io.clusterapi.e2e.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterapi.benchmarks.browser.Chromium;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.OnTheStack;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.Component;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user gets personal access, and sees end dates and a rotation. */
@Tag("long")
@OnTheStack
class KeysPageTest {
  private final Stack stack;

  KeysPageTest(Stack stack) {
    this.stack = stack;
  }

  @Test
  void thePageGivesAccessAndShowsEndDatesAndARotation(@TempDir Path downloads) throws Exception {
    assumeTrue(Chromium.isInstalled(), Chromium.MISSING);
    TestCluster vault = new TestCluster(stack, "keys", "vault").apply(1, 1).awaitReady(1, 1);
    try (Browser user = new Browser(stack.local().address(Component.GATEWAY), downloads)) {
      user.open(
          stack
              .http()
              .send("POST", "/auth/links", "application/json", "")
              .json()
              .get("url")
              .asText());
      user.click("Certificates");
      user.type("[type=search]", "keys/vault");
      user.seesCount("[data-holder]", 5);
      user.sees("[data-holder='Secret vault-ca']", "Cluster CA", "3,649 d left");
      user.capture("certificates");
      assertThat(clusterctl(0, "get certificates").lines())
          .hasSize(6)
          .last()
          .asString()
          .contains("3649d");
      assertThat(clusterctl(0, "get certificates --within 30")).contains("No certificate expires");
      assertThat(clusterctl(1, "get certificates --within 400d"))
          .contains("vault-kubeconfig")
          .doesNotContain("vault-ca");
      assertThat(metrics().lines().filter(line -> line.contains("\"vault\"")))
          .filteredOn(line -> line.startsWith("capi_certificate_end_timestamp_seconds"))
          .hasSize(5);

      user.click("vault");
      user.clickOn("option[value=view]");
      Path file = downloads.resolve("vault-view.kubeconfig");
      user.await(() -> assertThat(file).isNotEmptyFile());
      ApiClient viewer = ApiClient.of(file);
      assertThat(viewer.names("v1", "Pod", "kube-system")).isNotEmpty();
      assertThatThrownBy(() -> viewer.names("v1", "Secret", "kube-system"))
          .hasMessageContaining("capi:admin");
      user.sees(".entry", "admin has the role view");

      clusterctl(0, "rotate cluster vault --targets FrontProxyCA --to trust");
      user.sees("[aria-label=Rotation]", "in phase Trust", "advanceTo");
      user.capture("rotation");
      assertThat(clusterctl(0, "describe cluster vault")).contains("Rotation:   vault-");
      assertThat(user.takeConsole()).isEmpty();
    }
    vault.deleteAndAwaitGone(vault.builtIn(1, 1));
    await("its metrics are gone")
        .atMost(Settings.patience())
        .until(() -> !metrics().contains("cluster_name=\"vault\""));
  }

  private String metrics() throws IOException {
    try (InputStream page =
        stack.local().address(Component.CONTROL_PLANE).resolve("/q/metrics").toURL().openStream()) {
      return new String(page.readAllBytes(), UTF_8);
    }
  }

  private String clusterctl(int exitCode, String line) {
    return Commands.clusterctl(stack.local().kubeconfig(), exitCode, line + " -n keys");
  }
}
