package io.clusterapi.loop.runtime;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static io.clusterapi.loop.ConfigMapService.map;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.embedded.test.Patience;
import io.clusterapi.events.Act;
import io.clusterapi.events.DiscardBootstrap;
import io.clusterapi.loop.Broker;
import io.clusterapi.loop.ScriptedOperation;
import io.clusterapi.loop.database.Database;
import io.clusterapi.loop.leadership.HandReplica;
import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.messaging.GroupPeer;
import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.persistence.Fence;
import io.clusterapi.loop.persistence.Propagation;
import io.clusterapi.loop.persistence.ReceivedStates.ReceivedState;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.runtime.snapshot.ClusterStates;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.move.Move;
import io.clusterapi.model.move.MoveParticipant;
import io.clusterapi.schemas.ClusterPartitioner;
import io.clusterapi.schemas.EventCodec;
import io.clusterapi.schemas.RecordKey;
import io.clusterapi.schemas.Topics;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A whole service as an active replica, beside a second one that plans nothing. */
@Tag("ci")
@QuarkusTest
@TestProfile(ActiveReplicaTest.Active.class)
@QuarkusTestResource(value = Broker.class, restrictToAnnotatedClass = true)
class ActiveReplicaTest {
  private static final Kind MAP = Kinds.of(ConfigMap.class);

  public static final class Active implements QuarkusTestProfile {
    @Override
    public Map<String, String> getConfigOverrides() {
      return Map.of("capi.replicas.active", "true", "capi.postgres.schema", "active_replica_test");
    }
  }

  @Inject ServiceDefinition definition;
  @Inject Ownership ownership;
  @Inject ResourceStore store;
  @Inject ClusterStates clusters;
  @Inject MoveParticipant moves;
  @Inject ScriptedOperation operations;
  @Inject ClusterRows rows;
  @Inject Database database;
  @Inject Pool pool;

  private HandReplica other;
  private GroupPeer peer;

  @BeforeEach
  void awaitBothPartitions() {
    until(() -> ownership.countOpen() == 2);
  }

  @AfterEach
  void letTheOtherLeave() throws InterruptedException {
    if (peer != null) {
      peer.close();
      other.close();
      peer = null;
    }
  }

  @Test
  void onlyTheShareOfAnotherReplicaLeavesAndComesBack() throws Exception {
    List<ClusterKey> keys = List.of(clusterIn(0), clusterIn(1));
    List<Long> partitionTerms = keys.stream().map(ownership::partitionTerm).toList();
    List<String> ids =
        keys.stream()
            .map(key -> create(key, "busy", Map.of("operation", "never")).uid() + "/never")
            .toList();
    until(() -> ids.stream().noneMatch(id -> operations.attempts(id).isEmpty()));

    letTheOtherJoin();
    int left = ownership.isOpen(0) ? 1 : 0;
    ClusterKey gone = keys.get(left);
    ClusterKey kept = keys.get(1 - left);
    int tries = operations.attempts(ids.get(left)).size();
    create(gone, "new", Map.of("copy", "x"));
    command(gone);
    command(kept);
    until(() -> find(kept, "sent").isPresent() && !peer.keys.isEmpty());

    assertThat(ownership.partitionTerm(kept)).isEqualTo(partitionTerms.get(1 - left));
    assertThat(ownership.share()).isEqualTo(0.5);
    assertThat(clusters.inMemory()).contains(kept).doesNotContain(gone);
    assertThat(peer.keys).allMatch(key -> key.startsWith(gone + "/"));
    assertThat(isCopied(gone, "new")).isFalse();
    assertThat(operations.attempts(ids.get(left))).hasSize(tries);

    letTheOtherLeave();
    until(() -> isCopied(gone, "new") && find(gone, "sent").isPresent());
    until(() -> operations.attempts(ids.get(left)).size() > tries);
    assertThat(operations.attempts(ids.get(left)).get(tries))
        .as("it knows of earlier tries")
        .isEqualTo(2);
  }

  @Test
  void sharedObjectsAndDeletionsOfAnotherPartitionAreNotLost() throws Exception {
    letTheOtherJoin();
    ClusterKey shared =
        first(name -> !ownership.mayAct(ClusterKey.shared(name)))
            .map(ClusterKey::shared)
            .orElseThrow();
    StoredResource owner = create(shared, "owner", Map.of("copy", "x"));
    ConfigMap dependant = mapOf(shared, "dependant", Map.of());
    dependant
        .getMetadata()
        .setOwnerReferences(List.of(new OwnerReferenceBuilder().withUid(owner.uid()).build()));
    get(store.create(MAP, Mapper.toTree(dependant), List.of()));
    until(() -> clusters.findShared(shared.namespace()).objects().size() == 2);
    assertThat(isCopied(shared, "owner")).as("planned here").isFalse();

    get(store.delete(owner, Propagation.BACKGROUND, List.of()));
    until(() -> clusters.findShared(shared.namespace()).objects().size() == 1);
    // The journal forgets the deletion, as after a quarter of an hour.
    get(pool.query("update journal set uid = '' where change = 'DELETED'").execute());
    letTheOtherLeave();
    until(() -> find(shared, "dependant").isEmpty());
  }

  @Test
  void aTombstoneThatTheFormerOwnerOnlyStoredIsNotLost() throws Exception {
    letTheOtherJoin();
    ClusterKey key = clusterIn(ownership.isOpen(0) ? 1 : 0);
    String uid = UUID.randomUUID().toString();
    ConfigMap dependant = mapOf(key, "dependant", Map.of());
    dependant
        .getMetadata()
        .setOwnerReferences(List.of(new OwnerReferenceBuilder().withUid(uid).build()));
    get(store.create(MAP, Mapper.toTree(dependant), List.of()));
    String topic = Topics.CLUSTER_DESIRED.name();
    RecordKey owner = new RecordKey(key.namespace(), key.cluster(), "Cluster", key.cluster());
    get(
        other.states.accept(
            List.of(new ReceivedState(topic, owner, 1, new byte[] {1}, null, true))));
    get(
        other.states.accept(
            List.of(new ReceivedState(topic, owner, 2, null, null, true, Optional.of(uid)))));

    letTheOtherLeave();

    await()
        .atMost(Patience.limit(Duration.ofSeconds(30)))
        .until(() -> find(key, "dependant").isEmpty());
    assertThat(get(rows.keys())).as("clusters with stored rows").doesNotContain(key);
  }

  @Test
  void aMoveWaitsForTheOwnerOfEveryPartition() {
    letTheOtherJoin();
    String namespace = first(name -> ownership.mayAct(new ClusterKey(name, "c"))).orElseThrow();
    ClusterKey key = new ClusterKey(namespace, "c");
    Move move =
        new Move(namespace, Move.Side.SOURCE, "p", "p", List.of(namespace), Move.Phase.HELD, false);

    other.acknowledges = false;
    assertThat(moves.hold(move)).isFalse();
    other.acknowledges = true;
    until(() -> moves.hold(move));
    assertThatThrownBy(() -> create(key, "m", Map.of())).isInstanceOf(Fence.Moving.class);
    command(key);
    until(() -> moves.consume(move.id()) && moves.publish(move.id()) >= 0);
    assertThat(find(key, "sent")).isPresent();

    moves.advance(move.in(Move.Phase.ABORTED), Move.Phase.HELD);
    moves.release(move.id());
    until(() -> !store.isMoving(namespace));
    create(key, "m", Map.of("copy", "x"));
    until(() -> isCopied(key, "m"));
  }

  private void letTheOtherJoin() {
    other = new HandReplica(database, pool);
    peer = new GroupPeer(TestTopics.servers(), definition, other.ownership);
    until(() -> ownership.countOpen() == 1 && other.ownership.countOpen() == 1);
  }

  private ClusterKey clusterIn(int partition) {
    return first(name -> ownership.partitionOf(new ClusterKey(name, "c")) == partition)
        .map(name -> new ClusterKey(name, "c"))
        .orElseThrow();
  }

  /** A new namespace that fits. */
  private static Optional<String> first(Predicate<String> fits) {
    return Stream.generate(() -> "n-" + UUID.randomUUID()).limit(1000).filter(fits).findFirst();
  }

  /** Its handler makes a ConfigMap in the namespace {@code default}. */
  private static void command(ClusterKey key) {
    DiscardBootstrap command =
        DiscardBootstrap.newBuilder()
            .setId(UUID.randomUUID().toString())
            .setAct(Act.newBuilder().setReason("Test").setMessage("test").build())
            .setNamespace(key.namespace())
            .setCluster(key.cluster())
            .setName("sent." + key.namespace())
            .build();
    try (KafkaProducer<String, byte[]> producer =
        new KafkaProducer<>(
            Map.of(
                "bootstrap.servers",
                TestTopics.servers(),
                "partitioner.class",
                ClusterPartitioner.class),
            new StringSerializer(),
            new ByteArraySerializer())) {
      var unused =
          producer.send(
              new ProducerRecord<>(
                  Topics.BOOTSTRAP_COMMANDS.name(),
                  key + "/DiscardBootstrap/sent",
                  new EventCodec().encode(command)));
    }
  }

  private boolean isCopied(ClusterKey key, String name) {
    return find(key, name).orElseThrow().object().path("data").has("copied");
  }

  private Optional<StoredResource> find(ClusterKey key, String name) {
    return name.equals("sent")
        ? get(store.find(MAP, "default", "sent." + key.namespace()))
        : get(store.find(MAP, key.namespace(), name));
  }

  private StoredResource create(ClusterKey key, String name, Map<String, String> data) {
    return get(store.create(MAP, Mapper.toTree(mapOf(key, name, data)), List.of()));
  }

  private static ConfigMap mapOf(ClusterKey key, String name, Map<String, String> data) {
    ConfigMap map = map(key.cluster(), name, data);
    map.getMetadata().setNamespace(key.namespace());
    return map;
  }

  private static void until(Callable<Boolean> fact) {
    await().until(fact);
  }

  private static <T> T get(Uni<T> answer) {
    return answer.await().atMost(PATIENCE);
  }
}
