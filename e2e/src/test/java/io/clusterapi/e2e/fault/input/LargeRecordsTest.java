package io.clusterapi.e2e.fault.input;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.RawApi.Answer;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.e2e.waiting.Advice;
import io.clusterapi.e2e.waiting.FollowedFixes;
import io.clusterapi.e2e.waiting.Follows;
import io.clusterapi.events.ManifestResult;
import io.clusterapi.local.Component;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.schemas.CloudEvents;
import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import io.clusterapi.schemas.kafka.CrashGuard;
import io.clusterapi.waiting.Cause;
import io.clusterapi.waiting.Fix;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Objects whose records Kafka would reject, and records that have crashed their consumer. */
@Tag("ci")
@Simulated
class LargeRecordsTest {
  private static final String CLUSTERS = "/apis/" + TestCluster.CORE + "/namespaces/%s/clusters";
  private static final String MERGE = "application/merge-patch+json";

  private final Stack stack;

  LargeRecordsTest(Stack stack) {
    this.stack = stack;
  }

  @Test
  void everyVerbAndTheTopicRejectAnObjectThatCannotBePublished() throws Exception {
    String clusters = CLUSTERS.formatted("rejected");
    ObjectNode small = cluster("small");
    assertThat(send("POST", clusters, "application/json", small).code()).isEqualTo(201);
    ObjectNode fresh = withOwners(cluster("fresh"), 10_000);
    ArrayNode patch = small.arrayNode();
    patch
        .addObject()
        .put("op", "add")
        .put("path", "/metadata/ownerReferences")
        .set("value", fresh.at("/metadata/ownerReferences"));
    ObjectNode grown = withOwners(small, 10_000);
    String apply = "application/apply-patch+yaml";

    for (String query : List.of("?fieldManager=test&dryRun=All", "?fieldManager=test")) {
      String existing = clusters + "/small" + query;

      assertThat(
              List.of(
                  replaceWithOwners(clusters + "/small", query),
                  send("POST", clusters + query, "application/json", fresh),
                  send("PATCH", clusters + "/fresh" + query, apply, fresh),
                  send("PATCH", existing, apply, grown),
                  send("PATCH", existing, MERGE, grown),
                  send("PATCH", existing, "application/strategic-merge-patch+json", grown),
                  send("PATCH", existing, "application/json-patch+json", patch)))
          .extracting(answer -> answer.code() + " " + answer.json().path("message").asText())
          .allMatch(text ->
              text.matches(
                  "422 Cluster\\S* \"(fresh|small)\" is invalid: metadata.ownerReferences: .*"
                      + " has \\d+ bytes, and the limit is 1000000; shorten .*"));
    }
    ManifestResult result = submit("large", fresh.toString(), 1).getFirst();
    assertThat(result.getCode()).isEqualTo(422);
    assertThat(result.getProblems().getFirst().getField()).isEqualTo("metadata.ownerReferences");
    assertThat(stack.http().get(clusters + "/fresh").code()).isEqualTo(404);

    ObjectNode fitting = withOwners(cluster("fitting"), 7_000);
    assertThat(send("POST", clusters, "application/json", fitting).code()).isEqualTo(201);
    awaitRecord(Topics.CLUSTER_DESIRED.name(), "rejected/fitting/");
  }

  @Test
  @Follows(Fix.ShortenField)
  void aStoredObjectThatIsTooLargeSaysSoAndCanBeShrunkAndDeleted(FollowedFixes followed)
      throws Exception {
    TestCluster cluster = new TestCluster(stack, "stored", "stored").apply(1, 1).awaitReady(1, 1);
    String path = CLUSTERS.formatted("stored") + "/stored";

    storeWithOwners(cluster);
    assertThat(Commands.clusterctlAnyCode(stack.local().kubeconfig(), describe(cluster)))
        .contains("RecordTooLarge", "metadata.ownerReferences");
    assertThat(send("PATCH", path, MERGE, owners(9_001)).code()).isEqualTo(422);
    assertThat(send("PATCH", path, MERGE, owners(8_999)).code()).isEqualTo(200);
    new Advice(stack, cluster, followed).edit(Fix.ShortenField, owners(0).toString(), Cause.None);
    cluster.await("no condition", () -> !isUnpublished(cluster));

    storeWithOwners(cluster);
    assertThat(stack.api().delete(TestCluster.CORE, "Cluster", "stored", "stored")).isTrue();
    cluster.awaitGone();
    assertThat(stack.ledger().live("stored")).isEmpty();
  }

  @Test
  void everyConsumerMakesADeadLetterOfARecordThatCrashedTwoProcesses() throws Exception {
    TestCluster cluster = new TestCluster(stack, "fatal", "fatal").apply(1, 0).awaitReady(1, 0);

    submit("fatal/manifest", "a: b", 1);

    for (Topic topic :
        List.of(
            Topics.CLUSTER_DESIRED, Topics.MACHINE_COMMANDS, Topics.HISTORY, Topics.MANIFESTS)) {
      ConsumerRecord<String, byte[]> valid = awaitRecord(topic.name(), "fatal/");
      repeat(valid, 1);
      long fatal = repeat(valid, 2).offset();

      ConsumerRecord<String, byte[]> letter = awaitRecord(topic.deadLetters(), "fatal/");
      assertThat(CloudEvents.text(letter.headers(), "dead-letter-offset"))
          .isEqualTo(Long.toString(fatal));
      assertThat(CloudEvents.text(letter.headers(), "dead-letter-reason"))
          .contains("ran out of memory twice");
      assertThat(letter.value()).isEqualTo(valid.value());
    }
    assertThat(submit("fatal/manifest", "a: b", 4))
        .extracting(ManifestResult::getCode)
        .containsExactly(400, 400, 413, 400);
    cluster.scaleWorkers(1);
    cluster.awaitReady(1, 1);
  }

  /** No consumer runs until this thread waits. */
  private ConsumerRecord<String, byte[]> repeat(ConsumerRecord<String, byte[]> old, int crashes) {
    ConsumerRecord<String, byte[]> record =
        stack.plane().log().append(old.topic(), old.key(), old.value(), old.headers());
    for (int i = 0; i < crashes; i++) {
      CrashGuard.Reading reading = CrashGuard.ofProcess().begin(record);
      CrashGuard.ofProcess().blameReadings();
      reading.close();
    }
    return record;
  }

  private ConsumerRecord<String, byte[]> awaitRecord(String topic, String keyPrefix) {
    return awaitRecords(topic, keyPrefix, 1).getFirst();
  }

  private List<ConsumerRecord<String, byte[]>> awaitRecords(
      String topic, String keyPrefix, int count) {
    return Awaitility.await("a record of " + keyPrefix + " on " + topic)
        .atMost(Settings.patience())
        .until(
            () ->
                stack.events().records(topic).stream()
                    .filter(record -> record.key().startsWith(keyPrefix))
                    .toList(),
            found -> found.size() >= count);
  }

  /** Returns all results of the key, once there are this many. */
  private List<ManifestResult> submit(String key, String manifest, int results) {
    byte[] value = manifest.getBytes(StandardCharsets.UTF_8);
    stack.plane().log().append(Topics.MANIFESTS.name(), key, value, new RecordHeaders());
    return awaitRecords(Topics.MANIFEST_RESULTS.name(), key, results).stream()
        .map(record -> (ManifestResult) new EventCodec().decode(record.value()))
        .toList();
  }

  /** Writes past admission, as an earlier release did. */
  private void storeWithOwners(TestCluster cluster) throws InterruptedException {
    ResourceStore store = stack.plane().bean(Component.CLUSTER, ResourceStore.class);
    store
        .find(
            Kinds.findByArgument("clusters").orElseThrow(),
            cluster.namespace(),
            Set.of(cluster.name()))
        .chain(found -> {
          StoredResource stored = found.get(cluster.name());
          return store.replace(stored, withOwners(stored.object(), 9_000), List.of());
        })
        .onFailure(ResourceStore.Conflict.class)
        .retry()
        .atMost(10)
        .await()
        .atMost(Settings.patience());
    cluster.await("Published=False", () -> isUnpublished(cluster));
  }

  private static boolean isUnpublished(TestCluster cluster) {
    return Conditions.has(Conditions.read(cluster.cluster().orElseThrow()), "Published");
  }

  private static String describe(TestCluster cluster) {
    return "describe cluster %s -n %s".formatted(cluster.name(), cluster.namespace());
  }

  /** The planner may change the object between the read and the write. */
  private Answer replaceWithOwners(String path, String query) throws Exception {
    for (int attempt = 0; ; attempt++) {
      ObjectNode stored = (ObjectNode) stack.http().get(path).json();
      Answer answer = send("PUT", path + query, "application/json", withOwners(stored, 10_000));
      if (answer.code() != 409 || attempt == 10) {
        return answer;
      }
    }
  }

  private Answer send(String method, String path, String type, JsonNode body) throws Exception {
    return stack.http().send(method, path, type, body.toString());
  }

  private static ObjectNode cluster(String name) {
    ObjectNode cluster = JsonNodeFactory.instance.objectNode();
    cluster.put("apiVersion", TestCluster.CORE).put("kind", "Cluster");
    cluster.putObject("metadata").put("name", name).put("namespace", "rejected");
    cluster
        .withObject("/spec/infrastructureRef")
        .put("apiGroup", "infrastructure.cluster.x-k8s.io")
        .put("kind", "AWSCluster")
        .put("name", name);
    return cluster;
  }

  private static ObjectNode owners(int count) {
    return withOwners(JsonNodeFactory.instance.objectNode(), count);
  }

  private static ObjectNode withOwners(ObjectNode object, int count) {
    ObjectNode copy = object.deepCopy();
    ArrayNode owners = copy.withObject("/metadata").putArray("ownerReferences");
    for (int i = 0; i < count; i++) {
      owners
          .addObject()
          .put("apiVersion", "example.org/v1")
          .put("kind", "Team")
          .put("name", "%065d".formatted(i))
          .put("uid", "%036d".formatted(i));
    }
    return copy;
  }
}
