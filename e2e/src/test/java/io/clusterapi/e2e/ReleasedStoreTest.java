package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Kubeconfig;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.StoredRows;
import io.clusterapi.embedded.JavaCommand;
import io.clusterapi.local.Component;
import io.clusterapi.local.LedgerReader;
import io.clusterapi.local.LocalSettings;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.Options;
import io.clusterapi.local.StackListener;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.deadletter.DeadLetterBox;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.Topics;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ./capi upgrade} on the data that each release stored: clusters in all four clouds. */
@Tag("ci")
class ReleasedStoreTest {
  private static final String CORE = "cluster.x-k8s.io/v1beta2";
  private static final String MANIFESTS = "capi.manifests.v1";

  @TempDir Path folder;
  private Options options;

  /** A row of a store's {@code objects.tsv}. */
  private record Stored(String kind, String namespace, String name, String uid) {}

  @BeforeEach
  void choosePorts() {
    options = Options.onFreePorts(Settings.root(), folder.resolve(".local"));
  }

  private void unpack(Path released) throws Exception {
    assumeTrue(Files.isDirectory(released), "the released store is not at " + released);
    run(
        0,
        List.of(
            "tar", "-xf", released.resolve("state.tar.xz").toString(), "-C", folder.toString()));
    // The stored clusters have their addresses, which another stack may have too.
    for (String cluster : List.of("demo", "azure", "maas", "vsphere")) {
      URI server =
          Kubeconfig.read(options.state().clusterKubeconfig("default", cluster), Optional.empty())
              .server();
      try {
        new ServerSocket(server.getPort(), 1, InetAddress.getByName(server.getHost())).close();
      } catch (IOException e) {
        abort("another process listens on " + server);
      }
    }
  }

  @AfterEach
  void stop() {
    new StackRecords(options.state()).stopAll(StackListener.NONE);
  }

  @Test
  void clustersOfTheLastReleaseLiveOn() throws Exception {
    upgradeAndUse("091a5b9", 146, 6, 16, false);
  }

  @Tag("long")
  @ParameterizedTest(name = "{0}")
  @CsvSource({"68afe62, 103, 4, 11, true", "e64ac5d, 132, 5, 13, false"})
  void clustersOfAnEarlierReleaseLiveOn(
      String commit, int objects, int clusters, int machines, boolean firstTables)
      throws Exception {
    upgradeAndUse(commit, objects, clusters, machines, firstTables);
  }

  private void upgradeAndUse(
      String commit, int objects, int clusters, int machines, boolean firstTables)
      throws Exception {
    Path released =
        Settings.root()
            .resolve(System.getProperty("capi.e2e.released", "../shared/released"))
            .resolve(commit);
    unpack(released);
    List<Stored> stored = readObjects(released);
    assertThat(stored).hasSize(objects);

    // The trial of an upgrade on Kubernetes: it gets ready on the old tables, and leaves them
    // alone.
    LocalStack trial =
        LocalStack.start(
            options
                .withComponents(Set.of(Component.KAFKA, Component.POSTGRES, Component.MACHINE))
                .withServiceSettings(Map.of("capi.leadership.candidate", "false")));
    assertEveryRecordIsReadable(trial);
    String plan = upgrade(0, "plan");
    assertThat(plan).contains("Clusters: %d, Machines: %d".formatted(clusters, machines));
    if (firstTables) {
      assertThat(plan).containsPattern("machine-svc +V1 +V2 first revision");
    }
    upgrade(0, "apply");
    if (Settings.thorough()) {
      upgrade(0, "rollback");
      assertThat(upgrade(0, "plan")).isEqualTo(plan);
      upgrade(0, "apply");
    }
    assertThat(upgrade(0, "plan")).doesNotContain("V2 first revision");

    ApiClient api = ApiClient.of(options.state().adminKubeconfig());
    ObjectNode more = JsonNodeFactory.instance.objectNode();
    more.putObject("spec").put("replicas", 3);
    api.patch(CORE, "MachineDeployment", "default", "demo-md-0", more);
    eventually(
        () ->
            api.get(CORE, "MachineDeployment", "default", "demo-md-0")
                    .orElseThrow()
                    .at("/status/availableReplicas")
                    .asInt()
                == 3);
    eventually(
        () -> clusters(api).stream().filter(ReleasedStoreTest::isAvailable).count() == clusters);
    assertSameObjects(api, stored);
    assertNoMachineIsReplaced(api, stored);
    // The history begins with the objects that are older than it.
    String moment = "/apis/" + CORE + "/namespaces/default/clusterhistories/azure/moment?at=0s";
    assertThat(api.read(moment, "read the history").path("items"))
        .extracting(object -> object.path("kind").asText())
        .contains("Cluster", "KubeadmControlPlane", "KubeadmConfig", "Machine", "AzureMachine");
    assertThat(upgrade(1, "rollback"))
        .contains("no longer matches the clouds", "default/demo-md-0");

    clusters(api)
        .forEach(
            cluster ->
                api.delete(CORE, "Cluster", "default", cluster.at("/metadata/name").asText()));
    eventually(() -> clusters(api).isEmpty());
    assertThat(LedgerReader.read(options.ports().get(Component.SIMULATOR), true)).isEmpty();
    assertThat(
            new DeadLetterBox("127.0.0.1:" + options.ports().get(Component.KAFKA))
                .list(Optional.empty(), true))
        .isEmpty();
  }

  private static List<Stored> readObjects(Path released) throws IOException {
    return Files.readAllLines(released.resolve("objects.tsv")).stream()
        .skip(1)
        .map(row -> row.split("\t"))
        .map(cell -> new Stored(cell[0], cell[1], cell[2], cell[3]))
        .toList();
  }

  /**
   * Decodes the topics, views and journals before any service of this build has written to them.
   */
  private static void assertEveryRecordIsReadable(LocalStack trial) throws SQLException {
    List<byte[]> records =
        TopicContents.read(
                "127.0.0.1:" + trial.port(Component.KAFKA),
                topic -> topic.startsWith("capi.") && !topic.equals(Topics.SCHEMAS))
            .stream()
            .filter(record -> record.value() != null)
            // A submission may be plain YAML.
            .filter(
                record ->
                    !record.topic().equals(MANIFESTS) || EventCodec.looksEncoded(record.value()))
            .map(ConsumerRecord::value)
            .toList();
    List<byte[]> views = payloads(trial, "view");
    List<byte[]> journal = payloads(trial, "journal");
    System.out.printf(
        "%d records, %d views, %d journal entries%n", records.size(), views.size(), journal.size());

    EventCodec codec = new EventCodec();
    for (List<byte[]> values : List.of(records, views, journal)) {
      assertThat(values).isNotEmpty();
      values.forEach(codec::decode);
    }
  }

  private static List<byte[]> payloads(LocalStack local, String table) throws SQLException {
    return StoredRows.inEachSchema(
            local, "select encode(payload, 'hex') from %s." + table + " where payload is not null")
        .stream()
        .map(HexFormat.of()::parseHex)
        .toList();
  }

  /** A pool's join token is renewed each hour, and its Secret goes with the old token. */
  private static void assertSameObjects(ApiClient api, List<Stored> stored) {
    assertThat(stored)
        .filteredOn(row -> !(row.kind().equals("Secret") && row.name().startsWith("demo-mp-0-")))
        .allSatisfy(
            row -> {
              Kind kind =
                  Kinds.all().stream()
                      .filter(any -> any.kind().equals(row.kind()))
                      .findFirst()
                      .orElseThrow();
              assertThat(
                      api.get(kind.apiVersion(), row.kind(), row.namespace(), row.name())
                          .map(object -> object.at("/metadata/uid").asText()))
                  .contains(row.uid());
            });
  }

  /** The only new Machine is the worker that the test asked for, and no rollout is due. */
  private static void assertNoMachineIsReplaced(ApiClient api, List<Stored> stored) {
    Set<String> known = stored.stream().map(Stored::uid).collect(Collectors.toSet());
    List<ObjectNode> machines = api.list(CORE, "Machine", "").items();

    assertThat(machines)
        .filteredOn(machine -> !known.contains(machine.at("/metadata/uid").asText()))
        .singleElement()
        .matches(machine -> machine.at("/metadata/name").asText().startsWith("demo-md-0"));
    assertThat(machines)
        .noneMatch(machine -> machine.path("metadata").has("deletionTimestamp"))
        .noneMatch(machine -> hasCondition(machine, "UpToDate", "False"));
  }

  private static List<ObjectNode> clusters(ApiClient api) {
    return api.list(CORE, "Cluster", "").items();
  }

  private static boolean isAvailable(ObjectNode cluster) {
    return hasCondition(cluster, "Available", "True");
  }

  private static boolean hasCondition(ObjectNode object, String type, String status) {
    return object
        .at("/status/conditions")
        .valueStream()
        .anyMatch(
            one ->
                one.path("type").asText().equals(type)
                    && one.path("status").asText().equals(status));
  }

  private static void eventually(Callable<Boolean> fact) {
    await().pollInterval(Duration.ofMillis(500)).atMost(Settings.patience()).until(fact);
  }

  /** Runs the launcher without its script, which might build. */
  private String upgrade(int exitCode, String verb) throws Exception {
    String launcher = Settings.root().resolve("deploy/local/target/capi-local.jar").toString();
    String output =
        run(
            exitCode,
            List.of(
                JavaCommand.program(),
                "-XX:TieredStopAtLevel=1",
                "-Dcapi.root=" + Settings.root(),
                "-jar",
                launcher,
                "upgrade",
                verb));
    System.out.printf("$ ./capi upgrade %s%n%s", verb, output);
    return output;
  }

  private String run(int exitCode, List<String> command) throws Exception {
    Path output = folder.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().put("CAPI_LOCAL_STATE", options.state().root().toString());
    options
        .ports()
        .forEach(
            (component, port) ->
                builder
                    .environment()
                    .put(LocalSettings.variable(component.portSetting()), port.toString()));
    Process process = builder.start();
    try {
      assertThat(process.waitFor()).as("%s", Files.readString(output)).isEqualTo(exitCode);
    } finally {
      process.destroy();
    }
    return Files.readString(output);
  }
}
