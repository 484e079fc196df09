package io.clusterapi.loop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.leadership.AlwaysLeading;
import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.ReceivedStates.ReceivedState;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.OperationIntent;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.runtime.round.PlanningRound;
import io.clusterapi.loop.runtime.snapshot.ClusterState;
import io.clusterapi.loop.runtime.snapshot.ClusterStates;
import io.clusterapi.loop.runtime.snapshot.Seniority;
import io.clusterapi.loop.runtime.snapshot.SharedReaders;
import io.clusterapi.loop.runtime.snapshot.WorkingSnapshot;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.schemas.RecordKey;
import io.clusterapi.schemas.Topics;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What a turn makes of newer states of other services. */
class ReconcileInputsTest {
  private final ClusterState state = new ClusterState(new ClusterKey("default", "c1"));
  private final ClusterStates clusters =
      new ClusterStates(
          null,
          new TestService(
              Owner.MACHINE,
              List.of(),
              List.of(),
              Map.of(ClusterObserved.class, Set.of("phase", "conditions"))),
          new Seniority(),
          new SharedReaders(),
          AlwaysLeading.alone(),
          10);
  private long revision;

  @Test
  void theFirstStateIsNews() {
    assertThat(changes(cluster("Pending", false))).hasSize(1);
  }

  @Test
  void aStateThatDiffersInNothingButWhatNobodyReadsIsTakenNoteOf() {
    changes(cluster("Pending", false));
    assertThat(changes(cluster("Provisioning", false))).isEmpty();
    assertThat(known().getPhase()).isEqualTo("Provisioning");
    assertThat(known().getMeta().getResourceVersion()).isEqualTo(2);
  }

  @Test
  void aStateThatDiffersInAnythingElseIsNews() {
    changes(cluster("Pending", false));
    assertThat(changes(cluster("Provisioning", true))).hasSize(1);
    ClusterObserved labelled = cluster("Provisioning", true);
    labelled.getMeta().setLabels(Map.of("team", "blue"));
    assertThat(changes(labelled)).hasSize(1);
  }

  @Test
  void itsEndIsNews() {
    changes(cluster("Pending", false));
    ReceivedState tombstone =
        new ReceivedState(Topics.CLUSTER_OBSERVED.name(), key(), 9, null, null, true);
    assertThat(take(tombstone)).singleElement().isInstanceOf(Controller.Gone.class);
  }

  /**
   * It came while the cluster was read; the turn that read it planned what other news concerned.
   */
  @Test
  void whatWasReadWithTheSliceIsNewsWhenItIsTold() {
    ClusterObserved ready = cluster("Provisioned", true);
    read(ready);
    assertThat(changes(ready)).hasSize(1);
  }

  @Test
  void anOlderStateThanWasReadDoesNotTakeItsPlace() {
    ClusterObserved old = cluster("Pending", false);
    read(cluster("Provisioned", true));
    revision = 1;
    assertThat(changes(old)).hasSize(1);
    assertThat(known().getPhase()).isEqualTo("Provisioned");
  }

  /** Or all that belongs to the new cluster would be deleted with the old one. */
  @Test
  void theEndOfAClusterIsNotThatOfItsSuccessor() {
    revision = 11;
    read(cluster("Pending", false));
    ReconcileInputs.take(
        state, List.of(new Input.Viewed(endOf("old", 9))), false, false, clusters, null);
    assertThat(state.goneOwners().keySet()).containsExactly("old");
    assertThat(known().getPhase()).isEqualTo("Pending");
  }

  /** The table has forgotten it by the time the cluster is read, and nothing else names its UID. */
  @Test
  void theEndOfAnOwnerIsHeardThoughItsClusterWasNotInMemory() {
    ReconcileInputs.take(
        state, List.of(new Input.Viewed(endOf("u", 9))), true, false, clusters, null);
    assertThat(state.goneOwners().keySet()).containsExactly("u");
  }

  /** It was told under another key before, or is told no more: it is there all the same. */
  @Test
  void whatIsTakenBackWithoutADeletionLeavesNoOrphans() {
    read(cluster("Pending", false));
    ReceivedState tombstone =
        new ReceivedState(Topics.CLUSTER_OBSERVED.name(), key(), 9, null, null, true);
    ReconcileInputs.take(state, List.of(new Input.Viewed(tombstone)), false, false, clusters, null);
    assertThat(state.views(ClusterObserved.class).values()).isEmpty();
    assertThat(state.goneOwners().keySet()).isEmpty();
  }

  /** Both are told in one turn, before a planner could have given up the operation. */
  @Test
  void whatItsUserSuppliedMeanwhileIsNotReplacedByWhatAnOperationMade() {
    assertThat(typeAfterMaking(TestObjects.secret("s"))).isEqualTo("user");
    assertThat(typeAfterMaking(ofController(TestObjects.secret("s")))).isEqualTo("made");
  }

  private static String typeAfterMaking(Secret there) {
    ClusterState loaded = new ClusterState(new ClusterKey("default", "c1"));
    there.getMetadata().setUid("there");
    there.setType("user");
    loaded.put(
        new StoredResource(
            Kinds.of(Secret.class), "there", "default", "s", "c1", 3, Mapper.toTree(there)),
        null);
    OperationState operation =
        new OperationState(
            new OperationIntent("op", "owner", "make", "token", "{}"),
            OperationState.Phase.SUCCEEDED,
            1,
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    loaded.put(operation);
    Secret made = ofController(TestObjects.secret("s"));
    made.setType("made");
    ClusterState none = new ClusterState(ClusterKey.shared("default"));
    WorkingSnapshot working =
        new WorkingSnapshot(
            loaded, none, none, new SharedReaders(), Instant.EPOCH, UUID::randomUUID);
    ReconcileInputs.giveMade(
        new PlanningRound(
            new TestService(Owner.CONTROLPLANE, List.of(), List.of()), Map.of(), working),
        working,
        List.of(new Input.Ended(operation, List.of(made), false)));
    return working.named(Secret.class, "s").orElseThrow().getType();
  }

  private static Secret ofController(Secret secret) {
    secret
        .getMetadata()
        .setOwnerReferences(
            List.of(
                new OwnerReferenceBuilder()
                    .withKind("ConfigMap")
                    .withName("owner")
                    .withUid("owner")
                    .withController(true)
                    .build()));
    return secret;
  }

  private static ReceivedState endOf(String uid, long revision) {
    return new ReceivedState(
        Topics.CLUSTER_OBSERVED.name(), key(), revision, null, null, true, Optional.of(uid));
  }

  /**
   * A user changed it at 10 while the cluster was read, the turn that read it deleted it at 13.
   * Back in memory it would keep another of its name from being made.
   */
  @Test
  void anObjectThatWasReadAndDeletedDoesNotComeBackByWhatWasToldOfItBefore() {
    ClusterState read =
        ClusterState.of(new ClusterRows.Rows(state.key(), 12, List.of(), List.of(), List.of()));
    assertThat(take(read, changed(10))).hasSize(1);
    assertThat(read.objects()).isEmpty();
    assertThat(take(read, changed(14))).hasSize(1);
    assertThat(read.objects()).hasSize(1);
  }

  private List<Object> take(ClusterState state, JournalEntry entry) {
    return ReconcileInputs.take(
            state, List.of(new Input.Committed(entry)), false, false, clusters, null)
        .changes();
  }

  private static JournalEntry changed(long revision) {
    ConfigMap map = TestObjects.map("m");
    map.getMetadata().setUid("m");
    StoredResource stored =
        new StoredResource(
            Kinds.of(ConfigMap.class), "m", "default", "m", "c1", revision, Mapper.toTree(map));
    return new JournalEntry(
        revision,
        JournalEntry.Change.MODIFIED,
        stored,
        null,
        null,
        "",
        new RecordKey("default", "c1", "ConfigMap", "m"),
        null,
        "",
        List.of(),
        JournalEntry.DESIRED,
        Instant.EPOCH);
  }

  private void read(ClusterObserved observed) {
    state.put(
        new ClusterState.LoadedView(
            Topics.CLUSTER_OBSERVED.name(), "Cluster", "c1", revision, observed));
  }

  private List<Object> changes(ClusterObserved observed) {
    return take(
        new ReceivedState(
            Topics.CLUSTER_OBSERVED.name(), key(), revision, new byte[0], observed, true));
  }

  private List<Object> take(ReceivedState received) {
    return ReconcileInputs.take(
            state, List.of(new Input.Viewed(received)), false, false, clusters, null)
        .changes();
  }

  private ClusterObserved known() {
    return (ClusterObserved) state.view(ClusterObserved.class, "Cluster/c1").state();
  }

  private static RecordKey key() {
    return new RecordKey("default", "c1", "Cluster", "c1");
  }

  private ClusterObserved cluster(String phase, boolean provisioned) {
    return ClusterObserved.newBuilder()
        .setMeta(
            Meta.newBuilder()
                .setApiVersion("cluster.x-k8s.io/v1beta2")
                .setCluster("c1")
                .setCreatedAt(Instant.EPOCH)
                .setKind("Cluster")
                .setName("c1")
                .setNamespace("default")
                .setUid("u")
                .setResourceVersion(++revision)
                .build())
        .setPhase(phase)
        .setInfrastructureProvisioned(provisioned)
        .build();
  }
}
