package io.clusterapi.e2e.page;

import static io.clusterapi.e2e.stack.ClassCluster.yaml;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.benchmarks.browser.Chromium;
import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.embedded.Ports;
import io.clusterapi.local.Component;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.model.order.Orders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** A user guards one cluster with clusterctl, and sees that on the page. */
@Tag("long")
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
class SafeguardsPageTest {
  private static final String NAMESPACE = "guarded";
  private static final String PENDING = "[aria-label='Pending deletion']";
  private static final String PROBLEM = "[aria-label='Snapshot problem']";
  private static final String READY = ".snapshots [data-tone=good]";
  private static final String KEY = "A".repeat(43) + "=";

  private Path folder;
  private Stack stack;
  private TestCluster shop;
  private Browser user;

  @BeforeAll
  void start(@TempDir Path temporary) throws Exception {
    assumeTrue(Chromium.isInstalled(), Chromium.MISSING);
    folder = temporary;
    Files.writeString(folder.resolve("keys"), KEY);
    Map<String, String> settings =
        Map.of(
            "capi.snapshots.folder",
            folder.toString(),
            "capi.restore.url",
            "http://127.0.0.1:" + Ports.free() + "/nowhere");
    stack =
        Stack.start(
            Files.createTempDirectory(Path.of("target"), "safeguards-"),
            List.of("aws"),
            Map.of(),
            options -> options.withServiceSettings(settings));
    shop = new TestCluster(stack, NAMESPACE, "shop").apply(1, 1);
    apply("Secret", "keys", "stringData: {keys: '%s'}".formatted(KEY));
    apply("SnapshotStore", "disk", "spec: {folder: {name: disk}, encryption: {secretName: keys}}");
    user = new Browser(stack.local().address(Component.GATEWAY), folder);
    user.open(
        stack
            .http()
            .send("POST", "/auth/links", "application/json", "")
            .json()
            .get("url")
            .asText());
    user.sees("h1", "Fleet");
    shop.awaitReady(1, 1);
    user.open("/#/clusters/guarded/shop");
  }

  @AfterAll
  void stop() {
    Optional.ofNullable(user).ifPresent(Browser::close);
    Optional.ofNullable(stack).ifPresent(Stack::close);
  }

  @AfterEach
  void theConsoleIsSilent(TestInfo test) throws IOException {
    user.capture(test.getTestMethod().orElseThrow().getName());
    user.press(Keys.ESCAPE);
    assertThat(user.takeConsole()).isEmpty();
  }

  @Test
  @Order(1)
  void aSnapshotShowsWithItsStoreAndItsHistory() {
    clusterctl(0, "snapshot take shop --name first --timeout " + Settings.patience().toSeconds());

    user.sees(READY, "EtcdSnapshot first", "MiB");
    user.sees(READY, "SnapshotStore disk");
    user.sees(".facts", "Snapshot", "old");
    user.clickOn(".snapshots [data-object='EtcdSnapshot/first'] a");
    user.sees(".details", "SHA-256");
    user.sees(".entry.request", "admin");
    user.await(() ->
        assertThat(stack.api().list("v1", "Event", NAMESPACE).items())
            .anyMatch(event -> event.at("/involvedObject/name").asText().equals("first")));
    assertThat(clusterctl(0, "describe cluster shop")).contains("Snapshot:   first");
  }

  @Test
  @Order(2)
  void aFailedSnapshotShowsUntilAScheduleTakesAnother() throws Exception {
    SimulatedClouds clouds = new SimulatedClouds(stack);
    clouds.fillEtcd("shop", Map.of("live", 1 << 20, "snapshots", "FLIPPED_BYTE"));
    clusterctl(1, "snapshot take shop --name broken --timeout " + Settings.patience().toSeconds());
    clouds.fillEtcd("shop", Map.of("live", 1 << 20, "snapshots", "NONE"));
    user.sees(PROBLEM, "Snapshots are failing", "etcd");
    user.capture("snapshot-problem");

    apply(
        "EtcdSnapshotSchedule",
        "daily",
        "spec: {clusterSelector: {}, storeName: disk, every: 24h}");

    user.sees(READY, "daily", "every 24h");
    user.sees(READY, "EtcdSnapshot shop-");
    user.seesCount(PROBLEM, 0);
  }

  @Test
  @Order(3)
  void aDeletionShowsWhatItDestroysAndThenWaits() throws IOException {
    user.click("Delete");
    user.sees(
        "[data-plan=planned]",
        "2 machines will be deleted",
        "resources in the cloud",
        "4 Secrets with certificates and credentials",
        "The snapshots are kept");
    user.choose("grace", "In a day");
    user.fill("name", "shop");
    user.sees("dialog", "You can cancel the deletion");
    user.sees("[data-plan=planned]", "2 machines will be deleted");
    user.capture("deletion-plan");
    user.click("Delete");

    user.sees(PENDING, "will be deleted at", "Cancel deletion");
  }

  @Test
  @Order(4)
  void aMoveKeepsTheSnapshotsTheirFilesAndTheDeadline() throws Exception {
    List<JsonNode> before = statuses();

    assertThat(move(0, "--remove-from-source -n guarded --to-directory", "archive"))
        .contains("Wrote");
    assertThat(statuses()).isEmpty();
    assertThat(move(0, "--from-directory", "archive")).contains("will be held in the target");
    shop.awaitReady(1, 1);

    user.sees(PENDING, "is on hold", "was imported from a file");
    stack
        .api()
        .patch(
            OperationObjects.API_VERSION,
            "DeletionRequest",
            NAMESPACE,
            list("DeletionRequest").getFirst().at("/metadata/name").asText(),
            yaml("metadata: {annotations: {%s: null}}".formatted(Orders.HELD)));
    user.sees(PENDING, "will be deleted at");
    assertThat(statuses()).isEqualTo(before);
    assertFirstIsStored();
  }

  @Test
  @Order(5)
  void protectionHoldsTheRequestWhichIsThenCalledOff() {
    setProtection("'true'");
    try {
      user.sees(".facts", "Deletion protected");
      user.sees(PENDING, "is on hold");
      user.click("Cancel deletion");
      user.seesCount(PENDING, 0);
      assertThat(list("DeletionRequest")).isEmpty();

      user.click("Delete");
      user.sees(".plan .refusal", Protection.ANNOTATION);
    } finally {
      setProtection("null");
    }
  }

  /**
   * The new machine finds no copy at the stack's {@code capi.restore.url}, so this restore does not
   * end.
   */
  @Test
  @Order(6)
  void aRunningRestoreIsTheSentenceAndStopsMoves() {
    clusterctl(0, "snapshot restore shop --snapshot first --yes --wait=false");

    user.sees(".sentence", "Restoring the snapshot first", "Machine");
    assertThat(move(1, "-n guarded --to-directory", "second"))
        .contains("EtcdRestore", "is still running");
  }

  @Test
  @Order(7)
  void snapshotsOutliveTheClusterAndTheirFilesOutliveTheNamespace() throws Exception {
    shop.delete();
    user.sees(".blank", "This cluster no longer exists");
    user.sees(READY, "EtcdSnapshot first");
    user.open("/#/");
    List<Path> files = findFiles(".manifest");

    stack.api().delete("v1", "Namespace", "", NAMESPACE);

    user.await(() -> assertThat(stack.api().get("v1", "Namespace", "", NAMESPACE)).isEmpty());
    assertThat(files).hasSizeGreaterThan(1).allMatch(Files::exists);
  }

  private void assertFirstIsStored() throws IOException {
    JsonNode status =
        stack
            .api()
            .get(OperationObjects.API_VERSION, "EtcdSnapshot", NAMESPACE, "first")
            .orElseThrow()
            .path("status");
    Path plain = folder.resolve("plain");
    Commands.clusterctl(
        folder.resolve("no-kubeconfig"),
        0,
        "snapshot decrypt %s --keys %s -o %s"
            .formatted(
                findFiles(status.path("id").asText() + ".db").getFirst(),
                folder.resolve("keys"),
                plain));
    assertThat(plain).hasDigest("SHA-256", status.path("sha256").asText());
  }

  private List<Path> findFiles(String suffix) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.toString().endsWith(suffix)).toList();
    }
  }

  /** The status of each snapshot, and the deadline of each request. */
  private List<JsonNode> statuses() {
    return Stream.concat(
            list("EtcdSnapshot").stream().map(snapshot -> snapshot.path("status")),
            list("DeletionRequest").stream().map(request -> request.at("/status/deleteAt")))
        .toList();
  }

  private List<ObjectNode> list(String kind) {
    return stack.api().list(OperationObjects.API_VERSION, kind, NAMESPACE).items();
  }

  private void setProtection(String value) {
    stack
        .api()
        .patch(
            TestCluster.CORE,
            "Cluster",
            NAMESPACE,
            "shop",
            yaml("metadata: {annotations: {%s: %s}}".formatted(Protection.ANNOTATION, value)));
  }

  private void apply(String kind, String name, String content) {
    ObjectNode object =
        yaml(content)
            .put("apiVersion", Kinds.findByArgument(kind).orElseThrow().apiVersion())
            .put("kind", kind);
    object.putObject("metadata").put("namespace", NAMESPACE).put("name", name);
    stack.api().apply(object);
  }

  private String move(int exitCode, String options, String archive) {
    return Commands.clusterctl(
        stack.local().kubeconfig(),
        exitCode,
        "move %s %s --passphrase-file %s"
            .formatted(options, folder.resolve(archive), folder.resolve("keys")));
  }

  private String clusterctl(int exitCode, String line) {
    return Commands.clusterctl(stack.local().kubeconfig(), exitCode, line + " -n " + NAMESPACE);
  }
}
