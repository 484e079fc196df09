package io.clusterapi.e2e.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.StoredRows;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.events.ManifestAction;
import io.clusterapi.events.ManifestResult;
import io.clusterapi.events.Outcome;
import io.clusterapi.local.Component;
import io.clusterapi.schemas.CloudEvents;
import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.Topics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** kcat and confluent-kafka submit manifests, as the manual shows it. */
@OnThePackage
@Tag("ci")
class IntakeTest {
  private static final String MAP =
      "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, namespace: intake}, data: {value: '%s'}}\n";
  private static final int MANY = 1220;

  private final Stack stack;
  private final PackageShell shell;
  private final EventCodec codec = new EventCodec();
  @TempDir private Path folder;

  IntakeTest(Stack stack, PackageShell shell) {
    this.stack = stack;
    this.shell = shell;
  }

  @Test
  void theManualsDeletionDoesNotOvertakeItsApply() throws IOException {
    List<String> commands =
        Files.readAllLines(shell.folder().resolve("docs/guide/events.md")).stream()
            .filter(line -> line.startsWith("    kcat -P"))
            .toList();
    assertThat(commands).hasSize(2).allMatch(line -> line.contains("-k default/demo "));
    Files.writeString(folder.resolve("cluster.yaml"), MAP.formatted("manual", "a"));

    String script = String.join("\n", commands).replace("127.0.0.1:19092", stack.kafkaAddress());
    Commands.run(shell.command("kcat").command("sh", "-ec", script).directory(folder.toFile()));

    assertThat(awaitResults("default/demo", 2))
        .extracting(ManifestResult::getAction, ManifestResult::getOutcome)
        .containsExactly(
            tuple(ManifestAction.APPLY, Outcome.ACCEPTED),
            tuple(ManifestAction.DELETE, Outcome.ACCEPTED));
    assertThat(value("manual")).isEmpty();
  }

  @Test
  void aHeaderIsObeyedOrRefused() throws IOException {
    kcat("headers", MAP.formatted("headers", "a"));
    kcat("headers", MAP.formatted("headers", "b"), "capi-dry-run=true");
    kcat("headers", MAP.formatted("headers", "a"), "capi-action=delete", "capi-dry-run=true");
    kcat("headers", MAP.formatted("headers", "a"), "capi-action=delete", "capi-namespce=other");

    List<ManifestResult> results = awaitResults("headers", 4);

    assertThat(value("headers")).hasValue("a");
    assertThat(results).extracting(ManifestResult::getCode).containsExactly(201, 200, 200, 400);
    assertThat(results.get(3).getMessage()).contains("capi-namespce");
  }

  @Test
  void aSenderMayReuseAKeyWithoutAnId() throws IOException {
    for (String value : List.of("a", "b", "a")) {
      kcat("my-change-17", MAP.formatted("reused", value));
    }

    assertThat(awaitResults("my-change-17", 3))
        .extracting(ManifestResult::getSubmission)
        .containsOnly("my-change-17");
    assertThat(value("reused")).hasValue("a");
  }

  @Test
  void aSenderMayReuseAnId() throws IOException {
    for (String action : List.of("apply", "delete", "apply", "apply")) {
      kcat("one-id", MAP.formatted("one-id", "a"), "capi-id=1", "capi-action=" + action);
    }

    List<ManifestResult> results = awaitResults("one-id", 4);

    assertThat(results).extracting(ManifestResult::getCode).containsExactly(201, 200, 201, 200);
    assertThat(results.get(3).getReason()).isEqualTo("Repeated");
    assertThat(value("one-id")).hasValue("a");
  }

  @Test
  void resultsAreCountedAcrossEmptyDocumentsAndLongLists() throws IOException {
    kcat(
        "counted",
        MAP.formatted("counted", "a")
            + "---\n---\napiVersion: v1\nkind: TeapotList\nitems:\n"
            + "- metadata: {name: t}\n".repeat(400));

    List<ManifestResult> results = awaitResults("counted", 401);

    assertThat(results).extracting(ManifestResult::getTotal).containsOnly(401);
    assertThat(results)
        .extracting(ManifestResult::getIndex)
        .isEqualTo(IntStream.range(0, 401).boxed().toList());
  }

  @Test
  void twoMebibytesPassAndSoDoTheResultsThatQuoteThem() throws IOException {
    kcat("large", largest("large"));
    kcat("large", largest("large") + "\n");
    kcat("large", "{\"apiVersion\": \"v1\", \"kind\": \"%s\"}".formatted("K".repeat(2_000_000)));

    assertThat(awaitResults("large", 6))
        .extracting(ManifestResult::getCode)
        .containsExactly(201, 201, 201, 201, 413, 404);
  }

  @Test
  @Tag("long")
  void aBacklogOfLargeRecordsFitsIntoTheGatewaysMemory() throws IOException {
    stack.local().stop(Component.GATEWAY);
    for (int i = 0; i < 70; i++) {
      kcat("backlog", largest("backlog"), "capi-action=neither");
    }
    stack.local().startService(Component.GATEWAY);

    assertThat(awaitResults("backlog", 70)).extracting(ManifestResult::getCode).containsOnly(400);
  }

  @Test
  void aRestartedGatewayKnowsTheIdsAndRaisesTheLimitOfAnOldTopic() throws Exception {
    kcat("repeat", MAP.formatted("repeat", "a"), "capi-id=1");
    kcat("repeat", MAP.formatted("repeat", "b"), "capi-id=2");
    awaitResults("repeat", 2);
    String sameCommit =
        "select i.id from %1$s.inbox i join %1$s.resource r on i.xmin = r.xmin where r.name = 'repeat'";
    assertThat(StoredRows.inEachSchema(stack.local(), sameCommit))
        .as("ids in the object's own transaction")
        .hasSize(2);
    ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, Topics.MANIFESTS.name());
    ConfigEntry limit = new ConfigEntry("max.message.bytes", "");
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", stack.kafkaAddress()))) {
      admin
          .incrementalAlterConfigs(
              Map.of(topic, List.of(new AlterConfigOp(limit, AlterConfigOp.OpType.DELETE))))
          .all()
          .get();
      stack.local().kill(Component.GATEWAY);
      stack.local().startService(Component.GATEWAY);

      kcat("repeat", MAP.formatted("repeat", "a"), "capi-id=1");

      assertThat(awaitResults("repeat", 3).get(2).getReason()).isEqualTo("Repeated");
      assertThat(value("repeat")).hasValue("b");
      Awaitility.await()
          .atMost(Settings.patience())
          .until(() ->
              !admin
                  .describeConfigs(List.of(topic))
                  .all()
                  .get()
                  .get(topic)
                  .get(limit.name())
                  .isDefault());
    }
    kcat("raised", largest("raised"));
    assertThat(awaitResults("raised", 4)).extracting(ManifestResult::getCode).containsOnly(201);
  }

  @Test
  void aThousandSubmissionsWithRepeatsSurviveAKilledGateway() {
    shell.run("capi-python", PackageShell.script("submit_many.py"), "" + Settings.seed());
    awaitResults("many/", 300);
    stack.local().kill(Component.GATEWAY);
    assertThat(countComplete()).as("answered before the kill").isLessThan(MANY);
    stack.local().startService(Component.GATEWAY);

    Awaitility.await()
        .pollInterval(Duration.ofSeconds(1))
        .atMost(Settings.patience())
        .until(this::countComplete, count -> count == MANY);

    assertThat(results("many/"))
        .extracting(ManifestResult::getOutcome)
        .doesNotContain(Outcome.REFUSED);
    assertThat(results("many/"))
        .filteredOn(result -> result.getOutcome() == Outcome.ACCEPTED)
        .extracting(result -> List.of(result.getKind(), result.getName(), result.getSubmission()))
        .doesNotHaveDuplicates();
    assertThat(stack.api().list(TestCluster.CORE, "Cluster", "many").items())
        .hasSize(20)
        .extracting(cluster -> cluster.at("/metadata/annotations/value").asText())
        .containsOnly("50");
    assertThat(stack.api().list("v1", "ConfigMap", "many").items())
        .hasSize(20)
        .extracting(map -> map.at("/data/value").asText())
        .containsOnly("50");
  }

  private long countComplete() {
    return results("many/").stream()
        .collect(Collectors.groupingBy(result -> result.getPartition() + "/" + result.getOffset()))
        .values()
        .stream()
        .filter(all ->
            all.stream().map(ManifestResult::getIndex).distinct().count()
                == all.getFirst().getTotal())
        .count();
  }

  /** Four objects in exactly 2 MiB. */
  private static String largest(String name) {
    int filling = (1 << 19) - MAP.formatted(name + 0, "").length();
    return IntStream.range(0, 4)
        .mapToObj(number -> MAP.formatted(name + number, "x".repeat(filling)))
        .collect(Collectors.joining());
  }

  private void kcat(String key, String manifest, String... headers) throws IOException {
    List<String> words =
        new ArrayList<>(List.of("kcat", "-P", "-b", stack.kafkaAddress(), "-k", key));
    words.addAll(List.of("-t", Topics.MANIFESTS.name(), "-X", "message.max.bytes=3145728"));
    Stream.of(headers).forEach(header -> words.addAll(List.of("-H", header)));
    words.add(Files.writeString(folder.resolve("manifest.yaml"), manifest).toString());
    shell.run(words.toArray(String[]::new));
  }

  private Optional<String> value(String name) {
    return stack
        .api()
        .get("v1", "ConfigMap", "intake", name)
        .map(map -> map.at("/data/value").asText());
  }

  /** Drops the results that come twice, as the manual says. */
  private List<ManifestResult> awaitResults(String keyStart, int count) {
    return Awaitility.await(count + " results of " + keyStart)
        .pollInterval(Duration.ofMillis(300))
        .atMost(Settings.patience())
        .until(
            () -> {
              Set<String> seen = new HashSet<>();
              return records(keyStart)
                  .filter(record -> seen.add(CloudEvents.text(record.headers(), "ce_id")))
                  .toList();
            },
            records -> records.size() >= count)
        .stream()
        .map(this::decode)
        .toList();
  }

  private List<ManifestResult> results(String keyStart) {
    return records(keyStart).map(this::decode).toList();
  }

  private Stream<ConsumerRecord<String, byte[]>> records(String keyStart) {
    return stack.events().records(Topics.MANIFEST_RESULTS.name()).stream()
        .filter(record -> record.key().startsWith(keyStart));
  }

  private ManifestResult decode(ConsumerRecord<String, byte[]> record) {
    return (ManifestResult) codec.decode(record.value());
  }
}
