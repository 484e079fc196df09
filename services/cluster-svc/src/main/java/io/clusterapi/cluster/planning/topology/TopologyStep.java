package io.clusterapi.cluster.planning.topology;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.planning.extension.ExtensionRegistry;
import io.clusterapi.cluster.planning.state.ClusterReason;
import io.clusterapi.cluster.planning.state.Clusters;
import io.clusterapi.cluster.planning.state.StoredJson;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.OperationIntent;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.OperationState.Phase;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.ConditionCause;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.ClusterStatus;
import io.clusterapi.model.core.ClusterTopology;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.RolloutWait;
import io.clusterapi.topology.extension.ClassVariables;
import io.clusterapi.topology.extension.Hook;
import io.clusterapi.topology.extension.HookCall;
import io.clusterapi.topology.plan.AddonLabels;
import io.clusterapi.topology.plan.ClassInUse;
import io.clusterapi.topology.plan.TopologyFailure;
import io.clusterapi.topology.plan.TopologyLabels;
import io.clusterapi.topology.plan.TopologyNames;
import io.clusterapi.topology.variable.ObsoleteDefaults;
import io.clusterapi.topology.variable.Variables;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Plans a Cluster with {@code spec.topology}. It sets the Cluster's references, whose names follow
 * from its UID. It begins an operation that applies the topology whenever an input of the topology
 * changes.
 */
public final class TopologyStep {
  public static final String CONDITION = "TopologyReconciled";
  public static final String OPERATION = "apply-topology";

  /** The same for a class with external patches. Its type also names their extensions. */
  public static final String EXTENDED_OPERATION = "apply-extended-topology";

  private static final Duration ONE_APPLY = Duration.ofSeconds(5);

  private final Cluster cluster;
  private final ClusterSnapshot snapshot;
  private final ResourcePlan.Builder<Cluster> plan;
  private final Optional<ClusterClass> clusterClass;
  private TopologyOutcome lastOutcome;

  private TopologyStep(
      Cluster cluster,
      ClusterSnapshot snapshot,
      ClusterMemory memory,
      ResourcePlan.Builder<Cluster> plan) {
    this.cluster = cluster;
    this.snapshot = snapshot;
    this.plan = plan;
    this.lastOutcome = memory.topology();
    this.clusterClass = findClass(cluster, snapshot);
  }

  /** The class of a Cluster, if it has one that its namespace may use. */
  public static Optional<ClusterClass> findClass(Cluster cluster, ClusterSnapshot snapshot) {
    return Optional.ofNullable(cluster.getSpec().topology)
        .flatMap(topology ->
            snapshot.sharedIn(
                ClassInUse.namespace(cluster), ClusterClass.class, topology.classRef.name))
        .filter(found -> ClassInUse.isOpenTo(found.getMetadata(), snapshot.namespace()));
  }

  /** Returns the new memory of the Cluster. */
  public static ClusterMemory plan(
      Cluster cluster,
      ClusterSnapshot snapshot,
      ClusterMemory memory,
      ResourcePlan.Builder<Cluster> plan) {
    if (cluster.getSpec().topology == null) {
      return memory;
    }
    TopologyStep step = new TopologyStep(cluster, snapshot, memory, plan);
    step.plan();
    return memory.topology(step.lastOutcome);
  }

  /**
   * Whether an operation may still apply objects. The deletion of the Cluster waits for it, or
   * those objects would outlive the Cluster.
   */
  public static boolean isBusy(Cluster cluster, ClusterSnapshot snapshot) {
    return operations(cluster, snapshot).stream().anyMatch(OperationState::inFlight);
  }

  /**
   * Whether the outcome was planned under a hold, from the present Cluster, class and templates.
   */
  public static boolean isAssessed(
      Cluster cluster, ClusterSnapshot snapshot, ClusterMemory memory) {
    if (cluster.getSpec().topology == null) {
      return true;
    }
    TopologyOutcome last = memory.topology();
    return last != null
        && last.rollouts() != null
        && findClass(cluster, snapshot)
            .filter(found -> ClassVariables.findObstacle(found).isEmpty())
            .filter(
                found -> TopologyState.of(cluster, found, snapshot).declaresTheSameAs(last.state()))
            .isPresent();
  }

  private static List<OperationState> operations(Cluster cluster, ClusterSnapshot snapshot) {
    return snapshot.operations(cluster.getMetadata().getUid()).stream()
        .filter(operation ->
            operation.type().equals(OPERATION) || operation.type().startsWith(EXTENDED_OPERATION))
        .toList();
  }

  private void plan() {
    List<OperationState> operations = operations(cluster, snapshot);
    operations.stream()
        .filter(operation -> operation.phase() == Phase.SUCCEEDED)
        .forEach(this::recordOutcome);
    if (cluster.getMetadata().getDeletionTimestamp() != null) {
      operations.stream()
          .filter(operation -> operation.phase() == Phase.FAILED)
          .forEach(this::forget);
      return;
    }
    Optional<String> obstacle = findClassObstacle();
    if (obstacle.isPresent()) {
      operations.stream()
          .filter(operation -> operation.phase() == Phase.FAILED)
          .forEach(this::forget);
      setCondition(
          false,
          ClusterReason.ClusterClassNotReconciled.name(),
          obstacle.get(),
          cluster.getMetadata().getGeneration());
      return;
    }
    removeObsoleteDefaults();
    LifecycleHooks hooks = new LifecycleHooks(cluster, snapshot, plan);
    boolean isNew =
        cluster.getSpec().infrastructureRef == null && cluster.getSpec().controlPlaneRef == null;
    Optional<LifecycleHooks.Wait> creation = isNew ? hooks.awaitCreation() : Optional.empty();
    if (creation.isPresent()) {
      showWait(creation.get(), ClusterReason.ClusterCreating.name(), "");
      return;
    }
    AddonLabels.inherit(cluster.getMetadata(), clusterClass.get().getMetadata());
    TopologyNames.setReferences(cluster, clusterClass.get().getSpec());
    // A hook that passes changes the Cluster's annotations, and so makes the next plan due.
    Optional<LifecycleHooks.Wait> wait = hooks.awaitNext(findUpgradeHook());
    TopologyState state = TopologyState.of(cluster, clusterClass.get(), snapshot);
    Optional<OperationState> current =
        operations.stream().filter(operation -> operation.phase() != Phase.SUCCEEDED).findFirst();
    Optional<String> due =
        lastOutcome == null ? Optional.of("the Cluster is new") : state.reasonToApply(lastOutcome);
    if (current.isEmpty()) {
      due.ifPresentOrElse(
          this::begin, () -> lastOutcome = lastOutcome.withObjects(state.objects()));
    } else if (current.get().phase() == Phase.FAILED
        && !request(current.get()).state().equals(state)) {
      forget(current.get());
      begin(due.orElse("a failed change was reverted"));
    }
    if (wait.isPresent() && current.flatMap(OperationState::problem).isEmpty()) {
      showWait(
          wait.get(),
          "ClusterUpgrading",
          wait.get().hook() == Hook.AfterControlPlaneInitialized
              ? ""
              : "\n" + lastOutcome.message());
    } else {
      updateCondition(current, state);
    }
  }

  /** The hook of the last plan, unless an input of that plan has changed. */
  private Optional<HookCall> findUpgradeHook() {
    return Optional.ofNullable(lastOutcome)
        .map(TopologyOutcome::hook)
        .filter(_ ->
            lastOutcome
                .state()
                .declared()
                .equals(
                    TopologyState.of(cluster, clusterClass.orElseThrow(), snapshot).declared()));
  }

  private void showWait(LifecycleHooks.Wait wait, String reason, String progress) {
    setCondition(
        false,
        wait.failed() ? ClusterReason.ReconcileFailed.name() : reason,
        wait.message() + progress,
        cluster.getMetadata().getGeneration());
    if (!wait.failed()) {
      Conditions.get(cluster.getStatus().conditions, CONDITION)
          .ifPresent(
              new ConditionCause(ConditionCause.Code.HookBlocking, wait.hook().name(), "")::addTo);
    }
  }

  private Optional<String> findClassObstacle() {
    if (clusterClass.isEmpty()) {
      return Optional.of(ClassInUse.describeMissing(cluster));
    }
    return isHeldBack(clusterClass.get())
        ? Optional.of(
            "ClusterClass "
                + clusterClass.get().getMetadata().getName()
                + " is paused, and has changes that are not in effect yet")
        : ClassVariables.findObstacle(clusterClass.get());
  }

  /** Changes of a paused class reach its Clusters when it is resumed. */
  public static boolean isHeldBack(ClusterClass found) {
    Map<String, String> annotations = found.getMetadata().getAnnotations();
    return annotations != null
        && annotations.containsKey(Clusters.PAUSED)
        && (found.getStatus() == null
            || !found.getMetadata().getGeneration().equals(found.getStatus().observedGeneration));
  }

  private void recordOutcome(OperationState operation) {
    lastOutcome = StoredJson.read(operation.result().orElseThrow(), TopologyOutcome.class);
    if (!lastOutcome.changes().isEmpty()) {
      plan.because(
          Note.of(
              ClusterReason.TopologyChanged,
              "revision %d: %s",
              incrementRevision(),
              request(operation).because()));
      lastOutcome
          .changes()
          .forEach(change -> plan.because(new Note(ClusterReason.TopologyApplied, change)));
    }
    lastOutcome = lastOutcome.withObjects(lastOutcome.state().objects());
    forget(operation);
  }

  /**
   * Notes are published with a state of the Cluster, so each applied plan must change the Cluster.
   */
  private long incrementRevision() {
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

  private void removeObsoleteDefaults() {
    List<String> removed =
        ObsoleteDefaults.remove(cluster, ClassVariables.completeSpec(clusterClass.orElseThrow()));
    if (!removed.isEmpty()) {
      plan.because(
          Note.of(
              ClusterReason.TopologyChanged,
              "removed the default values of the variables %s from the Cluster, because the"
                  + " ClusterClass no longer defines these variables",
              String.join(", ", removed)));
    }
  }

  /** Stores the defaults, so that a Cluster keeps them even if it came before its class. */
  private void storeDefaults(ClusterClassSpec spec) {
    ObjectNode topology = Mapper.valueToTree(cluster.getSpec().topology);
    // The operation checks the values, because rules must not run on the planners' threads.
    if (Variables.fillDefaults(spec, topology)) {
      cluster.getSpec().topology = Mapper.value(topology, ClusterTopology.class);
    }
  }

  private void begin(String because) {
    storeDefaults(ClassVariables.completeSpec(clusterClass.orElseThrow()));
    TopologyState state = TopologyState.of(cluster, clusterClass.orElseThrow(), snapshot);
    String uid = cluster.getMetadata().getUid();
    TopologyRequest request =
        new TopologyRequest(
            cluster.getMetadata().getNamespace(),
            cluster.getMetadata().getName(),
            state,
            cluster.getMetadata().getGeneration(),
            because);
    String text = StoredJson.text(request);
    String token = ChildNames.token(uid, text);
    Set<String> extensions = ExtensionRegistry.findNamed(clusterClass.orElseThrow().getSpec());
    String type =
        extensions.isEmpty() ? OPERATION : EXTENDED_OPERATION + ":" + String.join(",", extensions);
    plan.effect(
        new Effect.Begin(
            new OperationIntent(uid + "/" + OPERATION + "/" + token, uid, type, token, text),
            new Note(ClusterReason.TopologyChanged, because)));
  }

  // ---------------------------------------------------------------- status

  private void updateCondition(Optional<OperationState> current, TopologyState state) {
    Optional<String> problem =
        current.flatMap(OperationState::problem).map(OperationState.Problem::message);
    if (problem.isPresent()) {
      setCondition(
          false,
          (awaitsTemplate(current.get())
                  ? ClusterReason.ClusterClassNotReconciled
                  : ClusterReason.ReconcileFailed)
              .name(),
          problem.get(),
          cluster.getMetadata().getGeneration());
    } else if (lastOutcome != null) {
      boolean reconciled = lastOutcome.reason().isEmpty();
      boolean isCurrent = lastOutcome.state().declared().equals(state.declared());
      setCondition(
          reconciled,
          reconciled ? ClusterReason.ReconcileSucceeded.name() : lastOutcome.reason(),
          describeOutcome(),
          isCurrent ? cluster.getMetadata().getGeneration() : lastOutcome.generation());
    }
  }

  /** A template may come later in the file that has created the Cluster. That is no failure yet. */
  private boolean awaitsTemplate(OperationState failed) {
    Instant end = Instant.parse(cluster.getMetadata().getCreationTimestamp()).plus(ONE_APPLY);
    boolean awaits =
        snapshot.now().isBefore(end)
            && failed.problem().orElseThrow().reason().equals(TopologyFailure.TEMPLATE_MISSING);
    if (awaits) {
      plan.wakeAt(end);
    }
    return awaits;
  }

  private String describeOutcome() {
    return ClusterRollout.of(cluster.getMetadata().getAnnotations())
        .filter(_ -> lastOutcome.reason().equals(RolloutWait.CONDITION_REASON))
        .flatMap(ClusterRollout::describeEditWait)
        .map(wait -> (wait + "\n" + lastOutcome.message()).strip())
        .orElse(lastOutcome.message());
  }

  /**
   * @param generation the generation of the Cluster that the condition describes
   */
  private void setCondition(boolean reconciled, String reason, String message, long generation) {
    cluster.getStatus().conditions =
        Conditions.set(
            cluster.getStatus().conditions,
            Conditions.of(CONDITION, reconciled, reason, message),
            generation,
            snapshot.now());
  }

  /** Writes the versions that are still to come into the status. */
  public static void upgradePlans(Cluster cluster, ClusterMemory memory) {
    TopologyOutcome lastOutcome = memory.topology();
    if (lastOutcome == null) {
      return;
    }
    if (cluster.getStatus().controlPlane != null) {
      cluster.getStatus().controlPlane.upgradePlan = versions(lastOutcome.controlPlanePlan());
    }
    if (cluster.getStatus().workers != null) {
      cluster.getStatus().workers.upgradePlan = versions(lastOutcome.workersPlan());
    }
  }

  private static List<ClusterStatus.UpgradePlanVersion> versions(List<String> versions) {
    if (versions.isEmpty()) {
      return null;
    }
    return versions.stream()
        .map(version -> {
          ClusterStatus.UpgradePlanVersion entry = new ClusterStatus.UpgradePlanVersion();
          entry.version = version;
          return entry;
        })
        .toList();
  }

  private static TopologyRequest request(OperationState operation) {
    return StoredJson.read(operation.intent().request(), TopologyRequest.class);
  }
}
