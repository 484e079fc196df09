package io.clusterapi.cluster.planning.topology;

import io.clusterapi.cluster.planning.extension.ExtensionCall;
import io.clusterapi.cluster.planning.extension.ExtensionRegistry;
import io.clusterapi.cluster.planning.extension.ExtensionRounds;
import io.clusterapi.cluster.planning.state.ClusterReason;
import io.clusterapi.cluster.planning.state.ClusterSummary;
import io.clusterapi.cluster.planning.state.Clusters;
import io.clusterapi.events.ControlPlaneObserved;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.planning.Note;
import io.clusterapi.topology.extension.Hook;
import io.clusterapi.topology.extension.HookCall;
import io.clusterapi.topology.extension.PendingHooks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Asks the runtime extensions whether a Cluster with a topology may take its next step. */
public final class LifecycleHooks {
  private static final int MAX_LINES = 5;

  private final Cluster cluster;
  private final ClusterSnapshot snapshot;
  private final ResourcePlan.Builder<Cluster> plan;
  private final ExtensionRegistry registry;
  private final ExtensionRounds rounds;
  private final PendingHooks pending;

  /**
   * Why a hook has not passed.
   *
   * @param failed whether a call has failed
   */
  public record Wait(Hook hook, boolean failed, String message) {}

  public LifecycleHooks(
      Cluster cluster, ClusterSnapshot snapshot, ResourcePlan.Builder<Cluster> plan) {
    this.cluster = cluster;
    this.snapshot = snapshot;
    this.plan = plan;
    this.registry = ExtensionRegistry.of(snapshot);
    this.rounds = new ExtensionRounds(cluster, snapshot, plan);
    this.pending = new PendingHooks(cluster);
  }

  /** Empty if the Cluster's objects may be created. */
  Optional<Wait> awaitCreation() {
    return await(HookCall.of(Hook.BeforeClusterCreate));
  }

  /** Empty if the deletion may begin. */
  public Optional<Wait> awaitDeletion() {
    if (pending.allowsDeletion() || Clusters.stage(cluster) != DeletionStage.NONE) {
      rounds.stop();
      return Optional.empty();
    }
    return await(HookCall.of(Hook.BeforeClusterDelete));
  }

  /**
   * Calls the hook that a running Cluster owes, if any.
   *
   * @param ofUpgrade the hook that the topology's current plan waits for
   */
  Optional<Wait> awaitNext(Optional<HookCall> ofUpgrade) {
    HookCall initialized = HookCall.of(Hook.AfterControlPlaneInitialized);
    if (!isInitialized()) {
      if (!registry.findCalls(initialized, cluster).isEmpty()) {
        pending.add(initialized.hook());
      }
    } else if (pending.has(initialized.hook())) {
      return await(initialized).filter(Wait::failed);
    }
    if (ofUpgrade.isEmpty()) {
      rounds.stop();
    }
    return ofUpgrade.flatMap(this::await);
  }

  /** The Cluster's status follows the control plane's report only later in the same plan. */
  private boolean isInitialized() {
    return Boolean.TRUE.equals(Clusters.initialization(cluster).controlPlaneInitialized)
        || ClusterSummary.of(cluster, snapshot)
            .controlPlane()
            .filter(ControlPlaneObserved::getInitialized)
            .isPresent();
  }

  private Optional<Wait> await(HookCall call) {
    Hook hook = call.hook();
    Optional<String> obstacle =
        hook == Hook.BeforeClusterUpgrade && !pending.holds().isEmpty()
            ? Optional.of(
                "the Cluster's annotation "
                    + pending.holds().getFirst()
                    + " blocks the upgrade; remove it to continue")
            : registry.unknown();
    if (obstacle.isPresent()) {
      rounds.stop();
      return Optional.of(new Wait(hook, false, hook + ": " + obstacle.get()));
    }
    List<ExtensionCall> calls = registry.findCalls(call, cluster);
    if (!calls.isEmpty()) {
      Optional<Wait> wait = ask(hook, calls);
      if (wait.isPresent()) {
        return wait;
      }
      plan.because(Note.of(ClusterReason.HookPassed, "%s passed: %s", hook, names(calls)));
    }
    rounds.stop();
    pending.pass(call);
    return Optional.empty();
  }

  private Optional<Wait> ask(Hook hook, List<ExtensionCall> calls) {
    Optional<List<ExtensionCall.Answer>> answers =
        rounds.ask(
            calls, List.of(cluster.getMetadata().getGeneration(), registry.revisions(calls)));
    if (answers.isEmpty()) {
      return Optional.of(
          new Wait(hook, false, hook + ": waiting for a response from " + names(calls)));
    }
    List<String> lines = new ArrayList<>();
    boolean failed = false;
    for (int i = 0; i < calls.size(); i++) {
      ExtensionCall.Answer answer = answers.get().get(i);
      String caller = hook + ": the extension " + calls.get(i).handler();
      if (!answer.problem().isEmpty()) {
        failed = true;
        lines.addFirst(caller + " failed: " + answer.problem());
      } else if (!answer.hold().isEmpty()) {
        lines.add(caller + " " + answer.hold());
      }
    }
    return lines.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Wait(
                hook,
                failed,
                String.join("\n", lines.subList(0, Math.min(MAX_LINES, lines.size())))));
  }

  private static String names(List<ExtensionCall> calls) {
    return calls.stream()
        .map(ExtensionCall::handler)
        .limit(MAX_LINES)
        .collect(Collectors.joining(", "));
  }
}
