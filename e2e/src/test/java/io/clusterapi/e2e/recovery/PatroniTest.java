package io.clusterapi.e2e.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.clusterapi.e2e.stack.CloudLedger;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.Component;
import io.clusterapi.local.server.ConnectionChecks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Real services on a PostgreSQL that Patroni fails over, first without and then with a loss. */
@Tag("long")
class PatroniTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private Stack stack;
  private TestCluster shop;

  @Test
  void aSynchronousFailoverNeedsNoCommandAndALossyOneNeedsOne() throws Exception {
    try (PatroniCluster patroni = new PatroniCluster(directory.resolve("patroni"))) {
      patroni.start();
      try (PrimaryBalancer balancer = new PrimaryBalancer(patroni::findPrimary);
          Stack started = startStack(balancer.port());
          Supervisor supervisor = Supervisor.of(started.local())) {
        stack = started;
        shop = new TestCluster(stack, "default", "shop").apply(1, 1).awaitReady(1, 1);
        assertThat(preflightWarning()).isEmpty();

        shop.scaleWorkers(2);
        patroni.losePrimary();
        awaitWorkers(2);
        assertThat(supervisor.restarted()).isEmpty();
        assertThat(clusterctl(0, "restore --status")).contains("No cluster is held");

        patroni.replicateAsynchronously();
        assertThat(preflightWarning()).get().asString().contains("asynchronously");
        loseAScaleUp(patroni, supervisor);
      }
    }
    for (Component service : Supervisor.services(stack.local())) {
      assertThat(Files.readString(stack.local().logFile(service)))
          .as("the log of %s", service.id())
          .doesNotContain("Result is already complete");
    }
  }

  private void loseAScaleUp(PatroniCluster patroni, Supervisor supervisor) throws Exception {
    patroni.interruptReplication();
    shop.scaleWorkers(3);
    awaitWorkers(3);
    List<CloudLedger.Entry> before = stack.ledger().history("shop");

    patroni.losePrimary();

    await("the hold")
        .atMost(Settings.patience())
        .until(() ->
            Supervisor.services(stack.local()).stream()
                .filter(service -> service != Component.GATEWAY)
                .allMatch(one ->
                    supervisor.restarted().contains(one)
                        && ServicePages.health(stack, one).contains("database went back")));
    await("the cause in describe")
        .atMost(Settings.patience())
        .ignoreExceptions()
        .until(() -> clusterctl(0, "describe cluster shop").contains("database went back"));
    assertThat(shop.workerMachines()).hasSize(2);
    shop.scaleWorkers(3);

    String output = clusterctl(0, "restore --in-place");

    assertThat(output).contains("adopts Machine", "No cluster is held");
    awaitWorkers(3);
    assertThat(stack.ledger().history("shop")).isEqualTo(before);
    shop.scaleWorkers(4);
    awaitWorkers(4);
  }

  private void awaitWorkers(int workers) throws InterruptedException {
    await("the API")
        .atMost(Settings.patience())
        .ignoreExceptions()
        .until(() -> !shop.machines().isEmpty());
    shop.awaitReady(1, workers);
    assertThat(stack.ledger().live("shop").stream().filter(CloudLedger.Entry::isInstance))
        .hasSize(1 + workers);
  }

  private Optional<String> preflightWarning() {
    return new ConnectionChecks(stack.local().options(), _ -> {}).findReplicationWarning();
  }

  private Stack startStack(int database) {
    return Stack.start(
        directory.resolve("stack"),
        List.of("aws"),
        Map.of(),
        options ->
            options
                .withComponents(
                    options.components().stream()
                        .filter(one -> one != Component.POSTGRES)
                        .collect(Collectors.toSet()))
                .withServiceSettings(
                    Map.of(
                        "capi.postgres.url",
                        "postgresql://127.0.0.1:%d/capi?sslmode=disable".formatted(database),
                        "capi.postgres.username",
                        PatroniCluster.USER,
                        "capi.postgres.password",
                        "unused")));
  }

  private String clusterctl(int exitCode, String line) {
    return Commands.clusterctl(stack.local().kubeconfig(), exitCode, line);
  }
}
