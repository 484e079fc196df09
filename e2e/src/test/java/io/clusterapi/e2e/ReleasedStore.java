package io.clusterapi.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Kubeconfig;
import io.clusterapi.e2e.stack.Commands;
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
import io.clusterapi.local.StateFolder;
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

/**
 * What a release stored, unpacked into a folder, and the programs of this build that work on it.
 */
final class ReleasedStore {
  static final String CORE = "cluster.x-k8s.io/v1beta2";
  private static final String MANIFESTS = "capi.manifests.v1";
  private static final String SNAPSHOTS = "capi.snapshots.folder";

  private final Path released;
  private final Path folder;
  private final Options options;
  private final List<Stored> stored;

  /** A row of a store's {@code objects.tsv}. */
  private record Stored(String kind, String namespace, String name, String uid) {}

  ReleasedStore(StoredRelease release, Path folder) throws Exception {
    this.folder = folder;
    released = release.directory();
    options = Options.onFreePorts(Settings.root(), folder.resolve(".local"));
    stored = readObjects();
    unpack();
  }

  private void unpack() throws Exception {
    run(0, List.of("tar", "-xf", file("state.tar.xz").toString(), "-C", folder.toString()));
    // The stored clusters have their addresses, which another stack may have too.
    for (String cluster : List.of("demo", "azure", "maas", "vsphere")) {
      URI server =
          Kubeconfig.read(options.state().clusterKubeconfig("default", cluster), Optional.empty())
              .server();
      try {
        new ServerSocket(server.getPort(), 1, InetAddress.getByName(server.getHost())).close();
      } catch (IOException e) {
        throw new AssertionError(
            "another process listens on " + server + "; use e2e/own-network", e);
      }
    }
  }

  /** A file that came with the store. */
  Path file(String name) {
    return released.resolve(name);
  }

  Path snapshots() {
    return options.state().root().resolve("data/snapshots");
  }

  /** The names of the stored objects of a kind. */
  List<String> listNames(String kind) {
    return stored.stream().filter(row -> row.kind().equals(kind)).map(Stored::name).toList();
  }

  int countObjects() {
    return stored.size();
  }

  /**
   * The trial of an upgrade on Kubernetes: it gets ready on the old tables, and leaves them alone.
   */
  LocalStack startTrial() {
    return LocalStack.start(
        options
            .withComponents(Set.of(Component.KAFKA, Component.POSTGRES, Component.MACHINE))
            .withServiceSettings(Map.of("capi.leadership.candidate", "false")));
  }

  /** Starts a plane that has nothing of the store but its clouds and the files of its snapshots. */
  void startEmptyPlane() throws IOException {
    Options empty = options.withServiceSettings(Map.of(SNAPSHOTS, snapshots().toString()));
    for (String infrastructure : options.state().infrastructures()) {
      empty = empty.withInfrastructure(infrastructure);
    }
    for (Path lost :
        List.of(
            options.state().data(Component.KAFKA),
            options.state().data(Component.POSTGRES),
            options.state().secretsKey())) {
      Files.move(lost, folder.resolve("lost-" + lost.getFileName()));
    }
    LocalStack.start(empty);
  }

  ApiClient connect() {
    return ApiClient.of(options.state().adminKubeconfig());
  }

  /** Connects with the token that the release issued to a ServiceAccount. */
  ApiClient connectAsAccount(String name) throws IOException {
    String issued =
        Files.readString(
            options.state().root().resolve("clusters/account-" + name + ".kubeconfig"));
    String moved =
        issued.replaceFirst(
            "127.0.0.1:\\d+", "127.0.0.1:" + options.ports().get(Component.GATEWAY));
    return ApiClient.of(Files.writeString(folder.resolve(name + ".kubeconfig"), moved));
  }

  String clusterctl(int exitCode, String line) {
    return Commands.clusterctl(options.state().adminKubeconfig(), exitCode, line);
  }

  private List<Stored> readObjects() throws IOException {
    return Files.readAllLines(file("objects.tsv")).stream()
        .skip(1)
        .map(row -> row.split("\t"))
        .map(cell -> new Stored(cell[0], cell[1], cell[2], cell[3]))
        .toList();
  }

  /**
   * Decodes the topics, views and journals before any service of this build has written to them.
   */
  static void assertEveryRecordIsReadable(LocalStack trial) throws SQLException {
    List<byte[]> records =
        TopicContents.read(
                "127.0.0.1:" + trial.port(Component.KAFKA),
                topic -> topic.startsWith("capi.") && !topic.equals(Topics.SCHEMAS))
            .stream()
            .filter(record -> record.value() != null)
            // A submission may be plain YAML.
            .filter(record ->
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
  void assertSameObjects(ApiClient api, String... exceptKinds) {
    assertThat(stored)
        .filteredOn(row -> !List.of(exceptKinds).contains(row.kind()))
        .filteredOn(row -> !(row.kind().equals("Secret") && row.name().startsWith("demo-mp-0-")))
        .allSatisfy(row -> {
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

  /** Checks that no Machine is ending, and answers the names of those that the store lacks. */
  List<String> findNewMachines(ApiClient api) {
    Set<String> known = stored.stream().map(Stored::uid).collect(Collectors.toSet());
    List<ObjectNode> machines = api.list(CORE, "Machine", "").items();
    assertThat(machines)
        .noneMatch(machine -> machine.path("metadata").has("deletionTimestamp"))
        .noneMatch(machine -> hasCondition(machine, "UpToDate", "False"));
    return machines.stream()
        .filter(machine -> !known.contains(machine.at("/metadata/uid").asText()))
        .map(machine -> machine.at("/metadata/name").asText())
        .toList();
  }

  static void awaitAvailable(ApiClient api, int clusters) {
    eventually(() ->
        clusters(api).stream().filter(one -> hasCondition(one, "Available", "True")).count()
            == clusters);
  }

  /**
   * Deletes all clusters, and checks that nothing is left in the clouds or among the dead letters.
   */
  void deleteAllAndCheck(ApiClient api) throws Exception {
    clusters(api)
        .forEach(cluster ->
            api.delete(CORE, "Cluster", "default", cluster.at("/metadata/name").asText()));
    eventually(() -> clusters(api).isEmpty());
    assertThat(LedgerReader.read(options.ports().get(Component.SIMULATOR), true)).isEmpty();
    assertThat(
            new DeadLetterBox("127.0.0.1:" + options.ports().get(Component.KAFKA))
                .list(Optional.empty(), true))
        .isEmpty();
  }

  private static List<ObjectNode> clusters(ApiClient api) {
    return api.list(CORE, "Cluster", "").items();
  }

  static boolean hasCondition(ObjectNode object, String type, String status) {
    return object
        .at("/status/conditions")
        .valueStream()
        .anyMatch(one ->
            one.path("type").asText().equals(type) && one.path("status").asText().equals(status));
  }

  static void eventually(Callable<Boolean> fact) {
    await().pollInterval(Duration.ofMillis(500)).atMost(Settings.patience()).until(fact);
  }

  /** Runs the launcher without its script, which might build. */
  String upgrade(int exitCode, String verb) throws Exception {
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
    builder.environment().put(LocalSettings.variable(SNAPSHOTS), snapshots().toString());
    options
        .ports()
        .forEach((component, port) ->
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

  static void stopProcesses(Path folder) {
    new StackRecords(new StateFolder(folder.resolve(".local"))).stopAll(StackListener.NONE);
  }
}
