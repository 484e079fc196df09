package io.clusterapi.loop.move;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.loop.Broker;
import io.clusterapi.loop.ConfigMapService;
import io.clusterapi.loop.ScriptedOperation;
import io.clusterapi.loop.persistence.Fence;
import io.clusterapi.loop.persistence.Propagation;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.runtime.WorkQueue;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.move.BackupParticipant;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.DeletedObject;
import io.clusterapi.model.move.HeldCluster;
import io.clusterapi.model.move.Move;
import io.clusterapi.model.move.Move.Phase;
import io.clusterapi.model.move.Move.Side;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import io.clusterapi.model.move.MoveParticipant;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One service with its broker and database, as the source of a move and then as its target. */
@QuarkusTest
@WithTestResource(Broker.class)
@Tag("ci")
class ServiceMovesTest {
  private static final Kind MAP = Kinds.of(ConfigMap.class);

  @Inject MoveParticipant moves;
  @Inject ResourceStore store;
  @Inject WorkQueue queue;
  @Inject ScriptedOperation operations;

  private final String namespace = "n-" + UUID.randomUUID();

  @Test
  void anOperationStopsInTheSourceAndGoesOnInTheTarget() {
    StoredResource map = create(namespace, "m", Map.of("operation", "never"));
    String id = map.uid() + "/never";
    await().until(() -> !operations.attempts(id).isEmpty());
    Move outgoing = held(Side.SOURCE);
    int tries = operations.attempts(id).size();

    List<MoveItem> items = giveUp(outgoing);
    assertThat(moves.list(namespace)).isEmpty();
    Move incoming = held(Side.TARGET);
    moves.write(incoming.id(), items);
    moves.write(incoming.id(), items);
    settle(incoming);
    assertThat(operations.attempts(id)).hasSize(tries);
    end(incoming, Phase.COMMITTED);

    await().until(() -> operations.attempts(id).size() > tries);
    assertThat(operations.attempts(id).get(tries)).as("it knows of earlier tries").isEqualTo(2);
    assertThat(find("m").uid()).isEqualTo(map.uid());
  }

  @Test
  void aHeldNamespaceTakesCommandsButNoWritesAndPlansNothing() {
    Move move = held(Side.SOURCE);

    assertThatThrownBy(() -> create(namespace, "m", Map.of())).isInstanceOf(Fence.Moving.class);
    create("beside-" + namespace, "m", Map.of());
    queue
        .command(
            new ClusterKey(namespace, "c"),
            namespace,
            _ ->
                List.of(
                    new Effect.Create(
                        map(namespace, "sent", Map.of("copy", "x")), ConfigMapService.BECAUSE)))
        .await()
        .atMost(PATIENCE);
    settle(move);
    assertThat(find("sent").object().path("data").has("copied")).isFalse();

    end(move, Phase.ABORTED);
    await().until(() -> find("sent").object().path("data").has("copied"));
  }

  @Test
  void anAbortRemovesWhatArrivedAndNothingElse() {
    create(namespace, "guest", Map.of());
    List<MoveItem> items = giveUp(held(Side.SOURCE));
    create(namespace, "resident", Map.of());
    Move move = held(Side.TARGET);
    moves.write(move.id(), items);
    List<MoveEntry> all = moves.list(namespace);
    List<MoveEntry> arrived = all.stream().filter(MoveEntry::arrived).toList();

    assertThatThrownBy(() -> moves.remove(move.id(), arrived))
        .hasMessageContaining("is in phase HELD");
    assertThatThrownBy(() -> moves.release(move.id())).hasMessageContaining("not been committed");
    assertThatThrownBy(() -> moves.hold(move(Side.SOURCE))).hasMessageContaining("is in progress");
    moves.advance(move.in(Phase.ABORTED), Phase.HELD);
    assertThat(moves.advance(move.in(Phase.COMMITTED), Phase.ABORTED)).isEqualTo(Phase.ABORTED);
    assertThatThrownBy(() -> moves.write(move.id(), items)).hasMessageContaining("ABORTED already");
    assertThatThrownBy(() -> moves.remove(move.id(), all))
        .hasMessageContaining("resident is not part");
    assertThatThrownBy(() -> moves.release(move.id()))
        .hasMessageContainingAll(
            "guest now belongs to", "has not been removed from this management plane");
    moves.remove(move.id(), arrived);
    moves.release(move.id());

    assertThat(moves.list(namespace)).extracting(MoveEntry::name).containsExactly("resident");
  }

  @Test
  void aServiceThatNeverHeldAMoveNeitherCommitsNorHoldsItLater() {
    Move move = move(Side.TARGET);

    assertThat(moves.advance(move.in(Phase.COMMITTED), Phase.HELD)).isEqualTo(Phase.ABORTED);
    assertThatThrownBy(() -> moves.hold(move)).isInstanceOf(MoveRefused.class);
    assertThat(moves.state("").move()).isNull();
  }

  @Test
  void aMomentShowsNoLaterWriteAndEndsWhenItIsClosed() {
    BackupParticipant backups = moves.backups();
    StoredResource early = create(namespace, "early", Map.of());
    String moment = backups.openMoment();
    create(namespace, "late", Map.of());
    store.delete(find("early"), Propagation.BACKGROUND, List.of()).await().atMost(PATIENCE);
    String later = backups.openMoment();

    assertThat(backups.clustersAt(moment, namespace))
        .isNotEmpty()
        .allSatisfy(size ->
            assertThat(backups.listAt(moment, namespace, List.of(size.cluster())))
                .hasSize(size.entries()));
    assertThat(backups.listAt(moment, namespace, List.of("no-such-cluster"))).isEmpty();
    assertThat(backups.readAt(moment, backups.listAt(moment, namespace, List.of())))
        .extracting(item -> item.entry().name())
        .containsExactly("early");
    assertThat(backups.deletedAt(moment))
        .extracting(DeletedObject::uid)
        .doesNotContain(early.uid());
    assertThat(backups.deletedAt(later)).extracting(DeletedObject::uid).contains(early.uid());

    backups.closeMoment(moment);
    backups.closeMoment(later);
    assertThatThrownBy(() -> backups.keepMoment(moment)).isInstanceOf(MoveRefused.class);
    assertThatThrownBy(() -> backups.listAt("it's none", namespace, List.of()))
        .hasMessageContaining("snapshot that this backup was reading is not available");
  }

  @Test
  void aHeldClusterTakesWritesButNeitherPlansNorActsNorMovesUntilItsRelease() {
    String id = create(namespace, "m", Map.of("operation", "never")).uid() + "/never";
    await().until(() -> !operations.attempts(id).isEmpty());
    ClusterName cluster = new ClusterName(namespace, "c");
    Move restore = restoring();
    int tries = operations.attempts(id).size();
    moves.backups().keepHeld(restore.id(), List.of(new HeldCluster(cluster, List.of("why"))));
    end(restore, Phase.COMMITTED);

    create(namespace, "written", Map.of("copy", "x"));
    queue
        .command(new ClusterKey(namespace, "c"), namespace, _ -> List.of())
        .await()
        .atMost(PATIENCE);
    assertThat(find("written").object().path("data").has("copied")).isFalse();
    assertThat(operations.attempts(id)).hasSize(tries);
    assertThatThrownBy(() -> moves.hold(move(Side.SOURCE)))
        .hasMessageContaining("release the cluster first");

    moves.backups().resumeAll(List.of(cluster));
    await().until(() -> find("written").object().path("data").has("copied"));
    await().until(() -> operations.attempts(id).size() > tries);
  }

  @Test
  void aRestoreCollectsTheDependantsOfAnOwnerWhoseTombstoneWasLost() {
    ConfigMap dependant = map(namespace, "dependant", Map.of());
    dependant
        .getMetadata()
        .setOwnerReferences(
            List.of(new OwnerReference("v1", false, true, "ConfigMap", "owner", "gone")));
    store.create(MAP, Mapper.toTree(dependant), List.of()).await().atMost(PATIENCE);
    Move restore = restoring();
    assertThat(moves.list(namespace)).hasSize(1);

    moves
        .backups()
        .collect(
            restore.id(),
            List.of(
                new DeletedObject(namespace, "c", "ConfigMap", "owner", "gone", 1, Instant.now())));
    end(restore, Phase.COMMITTED);

    await().until(() -> moves.list(namespace).isEmpty());
  }

  private Move restoring() {
    Move move =
        new Move(
            namespace, Side.TARGET, Move.BACKUP, "a file", List.of(namespace), Phase.HELD, false);
    await().until(() -> moves.hold(move));
    return move;
  }

  private Move move(Side side) {
    return new Move(
        UUID.randomUUID().toString(),
        side,
        "peer",
        "the peer",
        List.of(namespace),
        Phase.HELD,
        false);
  }

  private Move held(Side side) {
    Move move = move(side);
    await().until(() -> moves.hold(move));
    return move;
  }

  private void settle(Move move) {
    await().until(() -> moves.publish(move.id()) >= 0 && moves.consume(move.id()));
  }

  private List<MoveItem> giveUp(Move move) {
    List<MoveItem> items = moves.read(moves.list(namespace));
    moves.advance(move.in(Phase.COMMITTED), Phase.HELD);
    moves.remove(move.id(), moves.list(namespace));
    moves.release(move.id());
    return items;
  }

  private void end(Move move, Phase decision) {
    assertThat(moves.advance(move.in(decision), Phase.HELD)).isEqualTo(decision);
    moves.release(move.id());
  }

  private StoredResource find(String name) {
    return store.find(MAP, namespace, name).await().atMost(PATIENCE).orElseThrow();
  }

  private StoredResource create(String in, String name, Map<String, String> data) {
    return store
        .create(MAP, Mapper.toTree(map(in, name, data)), List.of())
        .await()
        .atMost(PATIENCE);
  }

  private static ConfigMap map(String in, String name, Map<String, String> data) {
    ConfigMap map = ConfigMapService.map("c", name, data);
    map.getMetadata().setNamespace(in);
    return map;
  }
}
