package io.clusterapi.e2e.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.Milestone;
import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.Topics;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Utils;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The package's examples work with confluent-kafka and fastavro, and its manual is whole. */
@OnThePackage
@Tag("ci")
class PythonExamplesTest {
  private static final Pattern LINK = Pattern.compile("\\]\\((?!https://)([^)#\\s]+)");

  private final Stack stack;
  private final PackageShell shell;
  @TempDir private Path folder;

  PythonExamplesTest(Stack stack, PackageShell shell) {
    this.stack = stack;
    this.shell = shell;
  }

  @Test
  void noLinkOfTheManualIsDead() throws IOException {
    assertThat(shell.folder().resolve("schemas/asyncapi.yaml")).exists();
    List<Path> pages = new ArrayList<>(List.of(shell.folder().resolve("README.md")));
    for (String part : List.of("docs", "deploy", "examples", "simulator")) {
      pages.addAll(find(shell.folder().resolve(part), ".md"));
    }
    for (Path page : pages) {
      assertThat(LINK.matcher(Files.readString(page)).results().map(link -> link.group(1)))
          .as(page.toString())
          .allMatch(target -> Files.exists(page.resolveSibling(target)));
    }
  }

  @Test
  void theSubmitterChangesAClusterAndTheNotifierTellsOfItsEnd() throws IOException {
    String cluster =
        """
        apiVersion: cluster.x-k8s.io/v1beta2
        kind: Cluster
        metadata: {name: shop}
        spec:
          infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSCluster, name: shop}
        """;
    String file = Files.writeString(folder.resolve("shop.yaml"), cluster).toString();
    String wrong =
        Files.writeString(folder.resolve("wrong.yaml"), cluster + "  pause: true\n---\n" + cluster)
            .toString();

    PackageShell.Ended tried = example("submitter", "python/shop", wrong, "--dry-run");
    assertThat(tried.output()).contains("1/2 REFUSED", "spec.pause", "2/2 ACCEPTED");
    assertThat(tried.exitCode()).isOne();
    assertThat(lines("submitter", "python/shop", file, "--id", "1"))
        .contains("1/1 ACCEPTED Cluster shop");
    assertThat(lines("submitter", "python/shop", file, "--delete"))
        .contains("1/1 ACCEPTED Cluster shop");
    Awaitility.await()
        .atMost(Settings.patience())
        .until(() -> lines("notifier", "--once"), all -> all.contains("python/shop Deleted"));

    assertThat(lines("submitter", "python/shop", file, "--id", "1"))
        .singleElement()
        .asString()
        .startsWith("1/1 UNCHANGED");
    assertThat(stack.api().get(TestCluster.CORE, "Cluster", "python", "shop")).isEmpty();
  }

  @Test
  void theExamplesReadTheRecordsOfEveryRelease() throws Exception {
    Path released =
        Settings.root().resolve(System.getProperty("capi.e2e.released", "../shared/released"));
    assumeTrue(Files.isDirectory(released), "the released stores are not at " + released);
    List<ProducerRecord<byte[], byte[]>> all = new ArrayList<>();
    for (Path store : find(released, "state.tar.xz")) {
      all.addAll(readStore(store));
    }
    publish("released-all", all);
    assertThat(shell.run("capi-python", PackageShell.script("decode_all.py"), "released-all"))
        .isEqualTo(all.size() + "\n");

    List<ProducerRecord<byte[], byte[]>> clusters = new ArrayList<>(all);
    clusters.removeIf(record -> !record.topic().equals(Topics.CLUSTER_OBSERVED.name()));
    ProducerRecord<byte[], byte[]> upgrading = withMilestones(clusters.getFirst());
    clusters.addAll(List.of(upgrading, upgrading));
    publish("released-clusters", clusters);
    assertThat(lines("notifier", "--once", "--topic", "released-clusters"))
        .noneMatch(line -> line.startsWith("Skipped"))
        .filteredOn(line -> line.startsWith("today/"))
        .containsExactly(
            "today/shop ClusterAvailable", "today/shop UpgradeStarted from v1.34.5 to v1.35.3");
  }

  private static ProducerRecord<byte[], byte[]> withMilestones(ProducerRecord<byte[], byte[]> old) {
    EventCodec codec = new EventCodec();
    ClusterObserved cluster = (ClusterObserved) codec.decode(old.value());
    cluster.getMeta().setNamespace("today");
    cluster.getMeta().setName("shop");
    cluster.getMeta().setUid("today");
    cluster.setMilestones(
        List.of(
            new Milestone("ClusterAvailable", Instant.ofEpochMilli(1), "", ""),
            new Milestone("UpgradeStarted", Instant.ofEpochMilli(2), "v1.34.5", "v1.35.3")));
    return new ProducerRecord<>(
        old.topic(), "today/shop/Cluster/shop".getBytes(UTF_8), codec.encode(cluster));
  }

  /** The Avro records in the broker's files of a released store. */
  private List<ProducerRecord<byte[], byte[]>> readStore(Path store) throws IOException {
    Path files = Files.createTempDirectory(folder, "store");
    shell.run(
        "tar",
        "-xf",
        store.toString(),
        "-C",
        files.toString(),
        "--wildcards",
        "*/kafka/data/capi.*.log");
    List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
    for (Path segment : find(files, ".log")) {
      String topic = segment.getParent().getFileName().toString().replaceFirst("-\\d+$", "");
      for (var record :
          MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment))).records()) {
        byte[] value = Utils.toNullableArray(record.value());
        if (value != null && EventCodec.looksEncoded(value)) {
          records.add(new ProducerRecord<>(topic, Utils.toNullableArray(record.key()), value));
        }
      }
    }
    System.out.printf("%s has %d records%n", store, records.size());
    assertThat(records).as(store.toString()).isNotEmpty();
    return records;
  }

  /** The services must not read these records, so they get a topic of their own. */
  private void publish(String topic, List<ProducerRecord<byte[], byte[]>> records)
      throws Exception {
    // A new topic may refuse the first batch, which no later batch must overtake.
    Map<String, Object> kafka =
        Map.of(
            "bootstrap.servers",
            stack.kafkaAddress(),
            "max.in.flight.requests.per.connection",
            1,
            "batch.size",
            1 << 19);
    try (Admin admin = Admin.create(kafka);
        var producer =
            new KafkaProducer<>(kafka, new ByteArraySerializer(), new ByteArraySerializer())) {
      admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
      for (var record : records) {
        producer.send(new ProducerRecord<>(topic, record.key(), record.value()));
      }
    }
  }

  private List<String> lines(String name, String... arguments) {
    PackageShell.Ended ended = example(name, arguments);
    assertThat(ended.exitCode()).as(ended.output()).isZero();
    return ended.output().lines().toList();
  }

  private PackageShell.Ended example(String name, String... arguments) {
    ProcessBuilder command =
        shell.command("capi-python", "examples/python/" + name + ".py", "-b", stack.kafkaAddress());
    command.command().addAll(List.of(arguments));
    return shell.attempt(command);
  }

  private static List<Path> find(Path top, String ending) throws IOException {
    try (Stream<Path> files = Files.walk(top.toRealPath())) {
      return files.filter(file -> file.toString().endsWith(ending)).sorted().toList();
    }
  }
}
