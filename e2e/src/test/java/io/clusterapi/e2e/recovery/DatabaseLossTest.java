package io.clusterapi.e2e.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.fault.StoreInvariant;
import io.clusterapi.e2e.stack.CloudLedger;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.StoredRows;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.simulation.postgres.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The database goes back to an earlier moment, while Kafka and the clouds do not. */
@Simulated
@Tag("ci")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DatabaseLossTest {
  private static final String RECOVER = "restore --in-place";

  private static Stack stack;
  private static LocalStack local;
  private static TestCluster shop;

  /** Each hold restarts every service, so there is one provider. */
  @BeforeAll
  static void start() throws IOException {
    Path state = Files.createTempDirectory(Path.of("target"), "database-loss-");
    stack = Stack.start(state, List.of("aws"), Map.of());
    local = stack.local();
    shop = new TestCluster(stack, "default", "shop");
  }

  @AfterAll
  static void stop() {
    if (stack != null) {
      stack.close();
    }
  }

  @Test
  @Order(1)
  void aFailoverThatLosesNothingHoldsNothing() throws Exception {
    shop.apply(1, 1);
    Thread.sleep(3_000);
    try (Supervisor supervisor = Supervisor.of(local)) {
      failOver(stack.plane().copyDatabase());
      shop.awaitReady(1, 1);
      assertThat(supervisor.restarted()).isEmpty();
    }

    stopServices();
    failOver(stack.plane().copyDatabase());
    Supervisor.services(local).forEach(local::startService);
    shop.scaleWorkers(2);
    shop.awaitReady(1, 2);
    assertThat(StoredRows.inEachSchema(local, "select cluster from %s.held_cluster")).isEmpty();
    assertThat(ServicePages.health(stack, Component.MACHINE)).doesNotContain("DOWN");
  }

  @Test
  @Order(2)
  void aLostScaleUpIsDetectedAndItsInstanceAdopted() throws Exception {
    Database.Copy standby = stack.plane().copyDatabase();
    shop.scaleWorkers(3);
    shop.awaitReady(1, 3);
    List<String> machines = machineNames();
    List<CloudLedger.Entry> before = stack.ledger().history("shop");

    try (Supervisor supervisor = Supervisor.of(local)) {
      failOver(standby);
      awaitHold();
      assertThat(supervisor.restarted()).doesNotHaveDuplicates();
    }
    assertThat(ServicePages.metrics(stack, Component.MACHINE))
        .contains("capi_database_went_back 1.0");
    assertThat(clusterctl(0, "describe cluster shop"))
        .contains("database went back", "clusterctl " + RECOVER);
    assertThat(clusterctl(3, "restore --status")).contains("clusterctl " + RECOVER);
    assertThat(clusterctl(1, "restore --release default/shop --force"))
        .contains("clusterctl " + RECOVER);
    shop.scaleWorkers(3);
    Thread.sleep(60_000);

    assertThat(clusterctl(0, RECOVER)).contains("adopts Machine", "No cluster is held");

    shop.awaitReady(1, 3);
    assertThat(machineNames()).isEqualTo(machines);
    assertThat(stack.ledger().history("shop")).isEqualTo(before);
    shop.scaleWorkers(4);
    awaitConsistent(4);
  }

  /** No process remembers the lost commits, so only Kafka can tell. */
  @Test
  @Order(3)
  void aPointInTimeRecoveryIsDetectedBeforeAnythingActs() throws Exception {
    shop.scaleWorkers(5);
    shop.await("a new Machine", () -> shop.workerMachines().size() == 5);
    Database.Copy earlier = stack.plane().copyDatabase();
    shop.awaitReady(1, 5);
    shop.scaleWorkers(1);
    awaitConsistent(1);
    List<CloudLedger.Entry> before = stack.ledger().history("shop");

    stopServices();
    local.stopKafka();
    failOver(earlier);
    Supervisor.services(local).forEach(local::startService);
    Thread.sleep(120_000);
    assertThat(stack.ledger().history("shop")).as("without Kafka").isEqualTo(before);
    assertThat(ServicePages.health(stack, Component.MACHINE)).contains("until Kafka confirms");
    // These writes must not hide the loss, however far they raise the revision.
    for (int replicas = 0; replicas < 150; replicas++) {
      shop.scaleWorkers(5 + replicas % 2);
    }
    try (Supervisor supervisor = Supervisor.of(local)) {
      local.startKafka();
      awaitHold();
      assertThat(supervisor.restarted()).doesNotHaveDuplicates();
    }

    assertThat(clusterctl(3, RECOVER)).contains("removes Machine", "Held: default/shop");

    assertThat(stack.ledger().history("shop")).isEqualTo(before);
    shop.scaleWorkers(2);
    clusterctl(0, "restore --release default/shop");
    awaitConsistent(2);
  }

  /**
   * The provider has lost nothing, and starts before the service that could tell it of the loss.
   */
  @Test
  @Order(4)
  void aCommandOfALostCommitCreatesNoInstance() throws Exception {
    Component provider = Component.provider("aws");
    local.stop(provider);
    Database.Copy standby = stack.plane().copyDatabase();
    shop.scaleWorkers(3);
    Thread.sleep(10_000);
    List<CloudLedger.Entry> before = stack.ledger().history("shop");

    stopServices();
    failOver(standby);
    local.startService(provider);
    Thread.sleep(20_000);
    try (Supervisor supervisor = Supervisor.of(local)) {
      awaitHold();
      assertThat(supervisor.restarted()).contains(provider);
    }

    assertThat(clusterctl(0, RECOVER)).contains("No cluster is held");
    awaitConsistent(2);
    assertThat(stack.ledger().history("shop")).isEqualTo(before);
    assertThat(stack.api().list(TestCluster.AWS, "AWSMachine", "default").items()).hasSize(3);
  }

  /** No revision is lost, but the service would never read that record again. */
  @Test
  @Order(5)
  void theLossOfNothingButAReceivedStateIsDetected() throws Exception {
    ObjectNode note =
        JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "Secret");
    note.putObject("metadata").put("name", "note").put("namespace", "default");
    Thread.sleep(30_000);
    local.stopKafka();
    stack.api().apply(note);
    Database.Copy standby = stack.plane().copyDatabase();
    local.startKafka();
    Thread.sleep(10_000);

    try (Supervisor supervisor = Supervisor.of(local)) {
      failOver(standby);
      awaitHold();
      assertThat(supervisor.restarted()).doesNotHaveDuplicates();
    }

    assertThat(clusterctl(0, RECOVER)).containsPattern("an object update that \\S+ had received");
    awaitConsistent(2);
  }

  @Test
  @Order(6)
  void afterAFalseAlarmTheCommandResumesEverything() throws Exception {
    List<CloudLedger.Entry> before = stack.ledger().history("shop");
    assertThat(clusterctl(1, RECOVER)).contains("no service has detected", "--force");

    try (Supervisor supervisor = Supervisor.of(local)) {
      assertThat(clusterctl(0, RECOVER + " --force")).contains("No cluster is held");
      assertThat(supervisor.restarted()).doesNotHaveDuplicates();
    }

    awaitConsistent(2);
    assertThat(stack.ledger().history("shop")).isEqualTo(before);
    shop.delete();
    shop.awaitGone();
    assertThat(stack.ledger().live("shop")).isEmpty();
  }

  private void failOver(Database.Copy copy) {
    stack.plane().replaceDatabase(copy);
    local.startService(Component.POSTGRES);
  }

  private void stopServices() {
    Supervisor.services(local).stream().filter(local::isAlive).forEach(local::kill);
  }

  private void awaitHold() throws InterruptedException {
    Thread.sleep(20_000);
    assertThat(Supervisor.services(local))
        .filteredOn(service -> service != Component.GATEWAY)
        .allSatisfy(
            one -> assertThat(ServicePages.health(stack, one)).contains("database went back"));
  }

  private void awaitConsistent(int workers) throws Exception {
    shop.awaitReady(1, workers);
    shop.await(
        "one instance for each Machine",
        () ->
            stack.ledger().live("shop").stream().filter(CloudLedger.Entry::isInstance).count()
                == 1 + workers);
    StoreInvariant.await(stack);
    assertThat(ServicePages.health(stack, Component.MACHINE)).contains("UP").doesNotContain("DOWN");
  }

  private List<String> machineNames() {
    return shop.machines().stream().map(one -> one.at("/metadata/name").asText()).sorted().toList();
  }

  private String clusterctl(int exitCode, String line) {
    return Commands.clusterctl(local.kubeconfig(), exitCode, line);
  }
}
