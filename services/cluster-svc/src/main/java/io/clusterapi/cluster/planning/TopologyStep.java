package io.clusterapi.cluster.planning;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.OperationIntent;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.OperationState.Phase;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.ClusterStatus;
import io.clusterapi.model.core.ClusterTopology;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.clusterapi.topology.plan.ClassInUse;
import io.clusterapi.topology.plan.TopologyLabels;
import io.clusterapi.topology.plan.TopologyNames;
import io.clusterapi.topology.variable.Variables;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A Cluster with {@code spec.topology}: refers to infrastructure and control plane by names that
 * follow from its UID, and has an operation apply what the class makes of it whenever something
 * changes that this depends on.
 */
public final class TopologyStep {
  static final String CONDITION = "TopologyReconciled";
  public static final String OPERATION = "apply-topology";

  private final Cluster cluster;
  private final ClusterSnapshot snapshot;
  private final ResourcePlan.Builder<Cluster> plan;
  private final Optional<ClusterClass> clusterClass;
  private TopologyOutcome known;

  private TopologyStep(
      Cluster cluster,
      ClusterSnapshot snapshot,
      ClusterMemory memory,
      ResourcePlan.Builder<Cluster> plan) {
    this.cluster = cluster;
    this.snapshot = snapshot;
    this.plan = plan;
    this.known = memory.topology();
    this.clusterClass =
        snapshot
            .sharedIn(
                ClassInUse.namespace(cluster),
                ClusterClass.class,
                cluster.getSpec().topology.classRef.name)
            .filter(found -> ClassInUse.isOpenTo(found.getMetadata(), snapshot.namespace()));
  }

  /** Answers what is to be remembered. */
  static ClusterMemory plan(
      Cluster cluster,
      ClusterSnapshot snapshot,
      ClusterMemory memory,
      ResourcePlan.Builder<Cluster> plan) {
    if (cluster.getSpec().topology == null) {
      return memory;
    }
    TopologyStep step = new TopologyStep(cluster, snapshot, memory, plan);
    step.plan();
    return memory.topology(step.known);
  }

  /**
   * Whether objects may still be applied for a Cluster: its deletion waits, or they would outlive
   * it.
   */
  static boolean isBusy(Cluster cluster, ClusterSnapshot snapshot) {
    return operations(cluster, snapshot).stream().anyMatch(OperationState::inFlight);
  }

  private static List<OperationState> operations(Cluster cluster, ClusterSnapshot snapshot) {
    return snapshot.operations(cluster.getMetadata().getUid()).stream()
        .filter(operation -> operation.type().equals(OPERATION))
        .toList();
  }

  private void plan() {
    List<OperationState> operations = operations(cluster, snapshot);
    operations.stream().filter(one -> one.phase() == Phase.SUCCEEDED).forEach(this::take);
    if (cluster.getMetadata().getDeletionTimestamp() != null) {
      operations.stream().filter(one -> one.phase() == Phase.FAILED).forEach(this::forget);
      return;
    }
    if (clusterClass.isEmpty() || isHeldBack(clusterClass.get())) {
      operations.stream().filter(one -> one.phase() == Phase.FAILED).forEach(this::forget);
      say(
          false,
          ClusterReason.ClusterClassNotReconciled.name(),
          clusterClass
              .map(
                  found ->
                      "ClusterClass "
                          + found.getMetadata().getName()
                          + " was changed while it is paused")
              .orElseGet(() -> ClassInUse.missing(cluster)),
          cluster.getMetadata().getGeneration());
      return;
    }
    TopologyNames.refer(cluster, clusterClass.get().getSpec());
    TopologyState state = TopologyState.of(cluster, clusterClass.get(), snapshot);
    Optional<OperationState> current =
        operations.stream().filter(one -> one.phase() != Phase.SUCCEEDED).findFirst();
    Optional<String> due = known == null ? Optional.of("the Cluster is new") : state.since(known);
    if (current.isEmpty()) {
      due.ifPresentOrElse(this::begin, () -> known = known.heardOf(state.objects()));
    } else if (current.get().phase() == Phase.FAILED
        && !request(current.get()).state().equals(state)) {
      forget(current.get());
      begin(due.orElse("a change that failed was taken back"));
    }
    condition(current, state);
  }

  /** Changes of a paused class reach its Clusters when it is resumed. */
  private static boolean isHeldBack(ClusterClass found) {
    Map<String, String> annotations = found.getMetadata().getAnnotations();
    return annotations != null
        && annotations.containsKey(ClusterController.PAUSED)
        && (found.getStatus() == null
            || !found.getMetadata().getGeneration().equals(found.getStatus().observedGeneration));
  }

  private void take(OperationState operation) {
    known = read(operation.result().orElseThrow(), TopologyOutcome.class);
    if (!known.changes().isEmpty()) {
      plan.because(
          Note.of(
              ClusterReason.TopologyChanged,
              "revision %d: %s",
              nextRevision(),
              request(operation).because()));
      known
          .changes()
          .forEach(change -> plan.because(new Note(ClusterReason.TopologyApplied, change)));
    }
    known = known.heardOf(known.state().objects());
    forget(operation);
  }

  /** Reasons travel with a state of the Cluster, so each applied plan gives it a new one. */
  private long nextRevision() {
    Map<String, String> annotations = new TreeMap<>();
    if (cluster.getMetadata().getAnnotations() != null) {
      annotations.putAll(cluster.getMetadata().getAnnotations());
    }
    String last = annotations.getOrDefault(TopologyLabels.REVISION, "");
    long next = last.matches("[0-9]{1,18}") ? Long.parseLong(last) + 1 : 1;
    annotations.put(TopologyLabels.REVISION, Long.toString(next));
    cluster.getMetadata().setAnnotations(annotations);
    return next;
  }

  private void forget(OperationState operation) {
    plan.effect(new Effect.Forget(operation.id()));
  }

  /** A Cluster keeps the defaults that it began with, also if it came before its class. */
  private void keepDefaults(ClusterClassSpec spec) {
    ObjectNode topology = Mapper.valueToTree(cluster.getSpec().topology);
    // The operation reports values that do not fit.
    if (Variables.of(spec).complete(topology, Optional.empty()).isEmpty()) {
      cluster.getSpec().topology = Mapper.value(topology, ClusterTopology.class);
    }
  }

  private void begin(String because) {
    keepDefaults(clusterClass.orElseThrow().getSpec());
    TopologyState state = TopologyState.of(cluster, clusterClass.orElseThrow(), snapshot);
    String uid = cluster.getMetadata().getUid();
    TopologyRequest request =
        new TopologyRequest(
            cluster.getMetadata().getNamespace(),
            cluster.getMetadata().getName(),
            state,
            cluster.getMetadata().getGeneration(),
            because);
    String text = text(request);
    String token = ChildNames.token(uid, text);
    plan.effect(
        new Effect.Begin(
            new OperationIntent(uid + "/" + OPERATION + "/" + token, uid, OPERATION, token, text),
            new Note(ClusterReason.TopologyChanged, because)));
  }

  // ---------------------------------------------------------------- what it says

  private void condition(Optional<OperationState> current, TopologyState state) {
    Optional<String> problem =
        current.flatMap(OperationState::problem).map(OperationState.Problem::message);
    if (problem.isPresent()) {
      say(
          false,
          ClusterReason.ReconcileFailed.name(),
          problem.get(),
          cluster.getMetadata().getGeneration());
    } else if (known != null) {
      boolean reconciled = known.reason().isEmpty();
      boolean ofNow = known.state().declared().equals(state.declared());
      say(
          reconciled,
          reconciled ? ClusterReason.ReconcileSucceeded.name() : known.reason(),
          known.message(),
          ofNow ? cluster.getMetadata().getGeneration() : known.generation());
    }
  }

  /**
   * @param generation of the Cluster that this is true of
   */
  private void say(boolean reconciled, String reason, String message, long generation) {
    cluster.getStatus().conditions =
        Conditions.set(
            cluster.getStatus().conditions,
            Conditions.of(CONDITION, reconciled, reason, message),
            generation,
            snapshot.now());
  }

  /** Versions that are still to come. */
  static void upgradePlans(Cluster cluster, ClusterMemory memory) {
    TopologyOutcome known = memory.topology();
    if (known == null) {
      return;
    }
    if (cluster.getStatus().controlPlane != null) {
      cluster.getStatus().controlPlane.upgradePlan = versions(known.controlPlanePlan());
    }
    if (cluster.getStatus().workers != null) {
      cluster.getStatus().workers.upgradePlan = versions(known.workersPlan());
    }
  }

  private static List<ClusterStatus.UpgradePlanVersion> versions(List<String> versions) {
    if (versions.isEmpty()) {
      return null;
    }
    return versions.stream()
        .map(
            version -> {
              ClusterStatus.UpgradePlanVersion one = new ClusterStatus.UpgradePlanVersion();
              one.version = version;
              return one;
            })
        .toList();
  }

  private static TopologyRequest request(OperationState operation) {
    return read(operation.intent().request(), TopologyRequest.class);
  }

  private static <T> T read(String json, Class<T> type) {
    try {
      return Mapper.json().readValue(json, type);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a stored operation cannot be read", e);
    }
  }

  static String text(Object value) {
    try {
      return Mapper.json().writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a value is always written", e);
    }
  }
}
