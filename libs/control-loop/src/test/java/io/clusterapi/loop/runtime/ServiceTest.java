package io.clusterapi.loop.runtime;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static io.clusterapi.loop.ConfigMapService.BECAUSE;
import static io.clusterapi.loop.ConfigMapService.map;
import static io.clusterapi.loop.runtime.TestTopics.deadLetters;
import static io.clusterapi.loop.runtime.TestTopics.revisionsUntil;
import static io.clusterapi.loop.runtime.TestTopics.send;
import static io.clusterapi.loop.runtime.TestTopics.servers;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.Act;
import io.clusterapi.events.DiscardBootstrap;
import io.clusterapi.loop.Broker;
import io.clusterapi.loop.ConfigMapService;
import io.clusterapi.loop.ScriptedOperation;
import io.clusterapi.loop.leadership.LeaderAddress;
import io.clusterapi.loop.messaging.Relay;
import io.clusterapi.loop.persistence.Journal;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.RecordKey;
import io.clusterapi.schemas.Topics;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.kafka.KafkaClientService;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** A whole service with its broker and database: operations, commands, relay, outages. */
@QuarkusTest
@WithTestResource(Broker.class)
class ServiceTest {
  private static final Kind MAP = Kinds.of(ConfigMap.class);
  private static final String COMMANDS = "capi.bootstrap.commands.v1";
  private static final String STATES = "capi.cluster.desired.v1";

  @Inject ResourceStore store;
  @Inject Journal journal;
  @Inject Relay relay;
  @Inject WorkQueue queue;
  @Inject ScriptedOperation operations;
  @Inject Pool pool;
  @Inject LeaderAddress leader;
  @Inject KafkaClientService kafka;

  @Broker.Injected Broker.Handle broker;

  private final String cluster = "c-" + UUID.randomUUID();
  private final EventCodec codec = new EventCodec();

  @Test
  void anIdleChannelFetchesEveryTwoSeconds() {
    assertThat(kafka.getConsumer("states").configuration().get("fetch.max.wait.ms"))
        .hasToString("2000");
  }

  @Test
  void aProcessFindsTheAddressOfAnyLeaderButItself() {
    assertThat(get(leader.find())).isEmpty();
    String own =
        get(pool.query("select url from leadership").execute()).iterator().next().getString(0);

    get(pool.query("update leadership set url = 'http://127.0.0.2:8080'").execute());
    try {
      assertThat(get(leader.find())).contains("http://127.0.0.2:8080");
    } finally {
      get(pool.preparedQuery("update leadership set url = $1").execute(Tuple.of(own)));
    }
  }

  @Test
  void anOperationIsRunAndItsOutcomeTaken() {
    StoredResource map = create("m", Map.of("operation", "ok"));
    await().until(() -> data("m").containsKey("outcome"));
    assertThat(data("m")).containsEntry("outcome", "done").containsEntry("attempts", "1");
    assertThat(operations.attempts(map.uid() + "/ok")).containsExactly(1);
    assertThat(rows("operation", map.uid())).isZero();
  }

  @Test
  void aFailedTryIsRepeatedUntilItSucceeds() {
    StoredResource map = create("m", Map.of("operation", "twice-then-ok"));
    await().until(() -> data("m").containsKey("outcome"));
    assertThat(data("m")).containsEntry("outcome", "done").containsEntry("attempts", "3");
    assertThat(operations.attempts(map.uid() + "/twice-then-ok")).containsExactly(1, 2, 3);
  }

  @Test
  void aTerminalFailureIsNotRepeated() {
    StoredResource map = create("m", Map.of("operation", "terminal"));
    await().until(() -> data("m").containsKey("outcome"));
    assertThat(data("m")).containsEntry("outcome", "Forbidden");
    assertThat(operations.attempts(map.uid() + "/terminal")).containsExactly(1);
  }

  @Test
  void operationsOfOneThatIsGoneAreTriedNoMore() {
    StoredResource map = create("m", Map.of("operation", "never"));
    String id = map.uid() + "/never";
    await().until(() -> operations.attempts(id).size() >= 2);
    await()
        .ignoreExceptionsInstanceOf(ResourceStore.Conflict.class)
        .until(() -> {
          Optional<StoredResource> now = find("m");
          now.ifPresent(there -> get(store.delete(there, List.of(BECAUSE))));
          return now.isEmpty();
        });
    await().until(() -> rows("operation", map.uid()) == 0);
    int tries = operations.attempts(id).size();
    // Longer than the backoff of the next tries would be.
    await().during(Duration.ofSeconds(3)).until(() -> operations.attempts(id).size() <= tries + 1);
  }

  @Test
  void anOperationBegunByAnEarlierProcessIsRunAgainAndKnowsIt() {
    // A cluster that nobody has looked at yet, as after a start
    StoredResource map = create("m", Map.of("operation", "ok", "outcome", "held back"));
    String other = "r-" + UUID.randomUUID();
    String id = other + "-owner/ok";
    get(
        pool.preparedQuery(
                "insert into operation (id, owner_uid, namespace, cluster, type, token, request)"
                    + " values ($1, $2, 'default', $3, 'scripted', 'token', 'ok')")
            .execute(Tuple.of(id, other + "-owner", other)));
    queue.replan(new ClusterKey("default", other));
    await().until(() -> !operations.attempts(id).isEmpty());
    assertThat(operations.attempts(id)).containsExactly(2);
    assertThat(map.cluster()).isEqualTo(cluster);
  }

  @Test
  void aTurnWaitsForADatabaseThatRefusesAndThenGoesOn() {
    AtomicInteger tries = new AtomicInteger();
    CompletableFuture<Void> taken;
    get(pool.query("alter function commit_transition rename to commit_transition_away").execute());
    try {
      taken =
          command(
                  new ClusterKey("default", cluster),
                  _ -> {
                    tries.incrementAndGet();
                    return List.of(
                        new Effect.Create(map(cluster, "patient." + cluster, Map.of()), BECAUSE));
                  })
              .subscribeAsCompletionStage();
      await().until(() -> tries.get() >= 3 || taken.isDone());
      assertThat(taken).isNotDone();
    } finally {
      get(
          pool.query("alter function commit_transition_away rename to commit_transition")
              .execute());
    }
    assertThat(taken).succeedsWithin(PATIENCE);
    assertThat(find("patient")).isPresent();
  }

  /**
   * Found by F1: a host was asked for and given back while its provider was away. Both commands
   * came in one batch, the second was asked what to do before the first was done, and found no host
   * to give back.
   */
  @Test
  void aCommandSeesWhatTheOneBeforeItInTheSameTurnMade() {
    ClusterKey clusterKey = new ClusterKey("default", cluster);
    String name = "brief." + cluster;
    Semaphore together = new Semaphore(0);
    List<Uni<Void>> commands =
        List.of(
            command(
                clusterKey,
                _ -> {
                  together.acquireUninterruptibly();
                  return List.of();
                }),
            command(
                clusterKey, _ -> List.of(new Effect.Create(map(cluster, name, Map.of()), BECAUSE))),
            command(
                clusterKey,
                before ->
                    List.of(
                        new Effect.Delete(
                            before.named(ConfigMap.class, name).orElseThrow(), BECAUSE))));
    List<CompletableFuture<Void>> taken =
        commands.stream().map(Uni::subscribeAsCompletionStage).toList();
    together.release();
    taken.forEach(CompletableFuture::join);
    assertThat(find("brief")).isEmpty();
  }

  private Uni<Void> command(ClusterKey clusterKey, Function<ClusterSnapshot, List<Effect>> apply) {
    return queue.command(clusterKey, UUID.randomUUID().toString(), apply);
  }

  /** A template that a cluster adopted while the shared cluster still planned with it. */
  @Test
  void anObjectThatMovedToAnotherSliceDoesNotComeBackByAnOlderInput() {
    ClusterKey shared = new ClusterKey("default", "");
    ConfigMap nobodys = map(cluster, "moved." + cluster, Map.of("copy", "x"));
    nobodys.getMetadata().setLabels(Map.of());
    StoredResource born = get(store.create(MAP, Mapper.toTree(nobodys), List.of(BECAUSE)));
    await().until(() -> data("moved").containsKey("copied"));
    ConfigMap adopted = Mapper.fromTree(find("moved").orElseThrow().object(), ConfigMap.class);
    adopted.getMetadata().setLabels(Map.of(ConfigMapService.CLUSTER_LABEL, cluster));
    get(store.replace(find("moved").orElseThrow(), Mapper.toTree(adopted), List.of(BECAUSE)));

    queue.submit(
        shared,
        new Input.Committed(
            new JournalEntry(
                born.revision(),
                JournalEntry.Change.ADDED,
                born,
                null,
                null,
                "",
                new RecordKey("default", "", MAP.kind(), born.name()),
                null,
                "",
                List.of(),
                JournalEntry.DESIRED,
                Instant.now())));

    get(command(shared, _ -> List.of()));
  }

  @Test
  void eventsOfAKeyComeInTheOrderOfTheirRevisions() {
    StoredResource map = create("m", Map.of("n", "0"));
    for (int n = 1; n <= 30; n++) {
      map = replace(map, Map.of("n", Integer.toString(n)));
    }
    long last = map.revision();
    List<Long> revisions = revisionsUntil(key("m"), last);
    assertThat(revisions).hasSize(31).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void theRelayGoesOnFromWhereItStoodAndMayRepeatButNotSkip() {
    StoredResource map = create("m", Map.of("n", "0"));
    map = replace(map, Map.of("n", "1"));
    long last = map.revision();
    revisionsUntil(key("m"), last);
    await().until(() -> get(journal.positions())[1] >= last);
    // Started again from a position saved too early, it sends again.
    relay.start(last - 2, CompletableFuture.completedStage(null));
    await().until(() -> relay.position() >= journal.newest());
    await()
        .until(() -> revisionsUntil(key("m"), last).stream().filter(r -> r == last).count() == 2);
  }

  @Test
  void whileKafkaIsAwayWritesGoOnAndEverythingFollows() {
    StoredResource map = create("m", Map.of("n", "0"));
    revisionsUntil(key("m"), map.revision());
    broker.goAway();
    try {
      for (int n = 1; n <= 50; n++) {
        map = replace(map, Map.of("n", Integer.toString(n)));
      }
    } finally {
      broker.comeBack();
    }
    List<Long> revisions = revisionsUntil(key("m"), map.revision());
    assertThat(revisions.stream().distinct()).hasSize(51);
  }

  @Test
  void recordsThatKafkaRefusesForAWhileKeepTheirOrder() throws Exception {
    StoredResource map = create("m", Map.of("n", "0"));
    for (int n = 1; n <= 20; n++) {
      map = replace(map, Map.of("n", Integer.toString(n)));
    }
    long last = map.revision();
    List<Long> revisions = revisionsUntil(key("m"), last);
    await().until(() -> relay.position() >= journal.newest());
    double failedBefore = countFailedSends();

    broker.refuseRecords(
        Topics.RESOURCE_CHANGED.name(),
        () -> {
          relay.start(revisions.getFirst() - 1, CompletableFuture.completedStage(null));
          await().until(() -> countFailedSends() > failedBefore + revisions.size());
        });

    await().until(() -> relay.position() >= last);
    long next = replace(map, Map.of("n", "next")).revision();
    assertThat(revisionsUntil(key("m"), next).subList(revisions.size(), 2 * revisions.size()))
        .isEqualTo(revisions);
  }

  @Test
  void aCommandIsTakenOnceHoweverOftenItIsDelivered() throws Exception {
    DiscardBootstrap command = command("made", UUID.randomUUID().toString());
    send(COMMANDS, key("made"), codec.encode(command));
    send(COMMANDS, key("made"), codec.encode(command));
    await().until(() -> find("made").isPresent());
    get(store.delete(find("made").orElseThrow(), List.of(BECAUSE)));
    send(COMMANDS, key("made"), codec.encode(command));
    send(COMMANDS, key("after"), codec.encode(command("after", UUID.randomUUID().toString())));
    await().until(() -> find("after").isPresent());
    assertThat(find("made")).isEmpty();
  }

  @Test
  void aCommandDoesNotWaitForTheTurnOfAnotherCluster() throws Exception {
    DiscardBootstrap held = command("held", UUID.randomUUID().toString());
    held.setCluster(cluster + "-other");
    try {
      send(COMMANDS, key("same partition"), codec.encode(held));
      assertThat(ConfigMapService.HELD.tryAcquire(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
      send(COMMANDS, key("same partition"), codec.encode(command("passing", "id-" + cluster)));
      await().until(() -> find("passing").isPresent());
      assertThat(find("held")).isEmpty();
    } finally {
      ConfigMapService.RELEASED.release();
    }
    await().until(() -> find("held").isPresent());
  }

  @Test
  void whatWasHandledIsCommittedSoThatASuccessorBeginsBehindIt() throws Exception {
    send(COMMANDS, key("last"), codec.encode(command("last", UUID.randomUUID().toString())));
    await().until(() -> find("last").isPresent());
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers()))) {
      await()
          .untilAsserted(() -> {
            Map<TopicPartition, OffsetAndMetadata> committed =
                admin
                    .listConsumerGroupOffsets("config-map-svc-commands")
                    .partitionsToOffsetAndMetadata()
                    .get();
            Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
            committed.keySet().forEach(partition -> ends.put(partition, OffsetSpec.latest()));
            assertThat(ends).isNotEmpty();
            admin
                .listOffsets(ends)
                .all()
                .get()
                .forEach((partition, end) ->
                    assertThat(committed.get(partition).offset()).isEqualTo(end.offset()));
          });
    }
  }

  @Test
  void commandsThatCannotBeReadOrAppliedGoToTheDeadLettersAndTheRestIsTaken() throws Exception {
    DiscardBootstrap unwilling = command("x", UUID.randomUUID().toString());
    unwilling.setName("unwilling");
    send(COMMANDS, key("x"), "rubbish".getBytes(StandardCharsets.UTF_8));
    send(COMMANDS, key("x"), null);
    send(COMMANDS, key("unwilling"), codec.encode(unwilling));
    send(COMMANDS, key("next"), codec.encode(command("next", UUID.randomUUID().toString())));
    await().until(() -> find("next").isPresent());
    List<Map<String, String>> dead = deadLetters(COMMANDS, cluster, 3);
    assertThat(dead)
        .allSatisfy(headers -> {
          assertThat(headers.get("dead-letter-topic")).isEqualTo(COMMANDS);
          assertThat(headers.get("dead-letter-offset")).matches("\\d+");
          assertThat(headers.get("dead-letter-partition")).matches("\\d+");
          assertThat(headers.get("dead-letter-reason")).isNotBlank().isNotEqualTo("null");
        });
    assertThat(dead.stream().map(headers -> headers.get("dead-letter-reason")))
        .contains("not this one", "the record has no value; a command cannot be a tombstone");
  }

  @Test
  void factsThatCannotBeReadGoToTheDeadLetters() throws Exception {
    send(STATES, "no-key-of-ours-" + cluster, "rubbish".getBytes(StandardCharsets.UTF_8));
    send(STATES, key("b"), "rubbish".getBytes(StandardCharsets.UTF_8));
    send(STATES, key("c"), new byte[] {1, 2, 3});
    assertThat(deadLetters(STATES, cluster, 3))
        .allSatisfy(headers -> assertThat(headers.get("dead-letter-reason")).isNotBlank());
  }

  private double countFailedSends() {
    MetricName name =
        new MetricName(
            "record-error-total",
            "producer-metrics",
            "",
            Map.of("client-id", "kafka-producer-events"));
    return (double) kafka.getProducer("events").unwrap().metrics().get(name).metricValue();
  }

  private DiscardBootstrap command(String name, String id) {
    return DiscardBootstrap.newBuilder()
        .setId(id)
        .setAct(Act.newBuilder().setReason("Test").setMessage("test").build())
        .setNamespace("default")
        .setCluster(cluster)
        .setName(name + "." + cluster)
        .build();
  }

  private String key(String name) {
    return "default/" + cluster + "/ConfigMap/" + name + "." + cluster;
  }

  private long rows(String table, String owner) {
    return get(pool.preparedQuery("select count(*) from " + table + " where owner_uid = $1")
            .execute(Tuple.of(owner)))
        .iterator()
        .next()
        .getLong(0);
  }

  private Map<String, String> data(String name) {
    return find(name)
        .map(stored -> Mapper.fromTree(stored.object(), ConfigMap.class).getData())
        .orElse(Map.of());
  }

  private Optional<StoredResource> find(String name) {
    return get(store.find(MAP, "default", name + "." + cluster));
  }

  private StoredResource create(String name, Map<String, String> data) {
    return get(
        store.create(
            MAP, Mapper.toTree(map(cluster, name + "." + cluster, data)), List.of(BECAUSE)));
  }

  private StoredResource replace(StoredResource before, Map<String, String> data) {
    ObjectNode next = before.object().deepCopy();
    next.set("data", Mapper.json().valueToTree(data));
    return get(store.replace(before, next, List.of(BECAUSE)));
  }

  private static <T> T get(Uni<T> uni) {
    return uni.await().atMost(PATIENCE);
  }
}
