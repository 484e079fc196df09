package io.clusterapi.waiting;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Fault;
import java.time.Duration;
import java.util.stream.Stream;

/** Offers all steps that destroy something, each only on evidence that nothing else helps. */
record LastResorts(Facts facts) {
  /** An instance or a hook gets this long to recover or to finish before it is given up. */
  private static final Duration PATIENCE = Duration.ofMinutes(15);

  /** Longer than a connection needs to come back after a partition. */
  private static final Duration RECONNECTION = Duration.ofMinutes(1);

  /**
   * After the loss of instances, the cloud shows it within this time of the API server's silence.
   */
  private static final Duration SAME_EVENT = Duration.ofMinutes(3);

  /** An unknown connection is no evidence. */
  boolean isApiServerSilent() {
    Reported probe = Reported.of(facts.cluster(), "RemoteConnectionProbe");
    return probe.status().equals(Conditions.FALSE) && !mayEndPartition(probe);
  }

  /**
   * Whether the cloud has just shown a lost instance, long after the connection broke. That is how
   * the end of a partition looks, during which a successor has replaced the Machines.
   */
  private boolean mayEndPartition(Reported probe) {
    return facts.unsettledMachines().stream()
        .filter(machine -> isMember(machine) && isGone(machine))
        .flatMap(machine ->
            Stream.of(Fault.TYPE, "InfrastructureReady")
                .flatMap(type -> Reported.unmet(machine, type).stream()))
        .flatMap(loss -> LatestProgress.parse(loss.since()).stream())
        .anyMatch(seen ->
            seen.plus(RECONNECTION).isAfter(facts.now())
                && probe.beganBefore(seen.minus(SAME_EVENT)));
  }

  /** Offers a command that replaces the data in etcd, but never while the API server may answer. */
  Wait offerRestore(Wait wait, String advice, String command) {
    return isApiServerSilent() ? wait.step(Effect.Destroy, advice, command) : wait;
  }

  /** For a failure that may end: the gentler steps come first, and the deletion after a while. */
  Wait offerDeletionIfLasting(Wait wait, Reported failure, JsonNode machine, String advice) {
    return hasLasted(failure.since()) && !isIrreplaceable(machine)
        ? wait.step(Effect.Destroy, advice, Facts.kubectl("delete", machine))
        : wait;
  }

  /** For a Machine whose instance is gone, has failed to boot, or has failed its health check. */
  Wait offerDeletion(Wait wait, JsonNode machine, String advice) {
    if (!isIrreplaceable(machine)) {
      return wait.step(Effect.Destroy, advice, Facts.kubectl("delete", machine));
    }
    if (isApiServerSilent() && hasLostQuorum()) {
      return offerRestore(
          wait,
          "etcd has permanently lost its quorum. Restore the newest snapshot",
          facts.clusterctl("snapshot restore"));
    }
    return wait.look(
        "Do not delete this Machine, because no replacement can join now. Repair the"
            + " control-plane instances that still exist. To see their state",
        facts.clusterctl("describe cluster"));
  }

  Wait offerSkipOfDrain(Wait wait, JsonNode machine) {
    return wait.overdue()
        ? wait.step(
            Effect.Destroy,
            "To skip the drain and terminate the Pods",
            annotate(machine, "machine.cluster.x-k8s.io/exclude-node-draining=true"))
        : wait;
  }

  Wait offerSkipOfHook(Wait wait, JsonNode machine, String hook) {
    // A pre-terminate hook is reached only after the drain.
    String start =
        hook.startsWith("pre-drain.")
            ? "waitForPreDrainHookStartTime"
            : "waitForPreTerminateHookStartTime";
    Reported deleting = Reported.of(machine, "Deleting");
    return hasLasted(machine.at("/status/deletion").path(start).asText(deleting.since()))
        ? wait.step(Effect.Destroy, "To continue without the hook", annotate(machine, hook + "-"))
        : wait;
  }

  /** Whether no other Machine of the control plane is known to serve. */
  boolean isAlone() {
    JsonNode counts = facts.cluster().at("/status/controlPlane");
    return counts.path("replicas").asInt() <= 1 || counts.path("readyReplicas").asInt() == 0;
  }

  /** The control plane would hold the deletion of such a member forever. */
  private boolean isIrreplaceable(JsonNode machine) {
    return isMember(machine) && (isAlone() || isApiServerSilent());
  }

  /** Whether too few instances of a stacked etcd exist for a majority. */
  private boolean hasLostQuorum() {
    long gone =
        facts.unsettledMachines().stream()
            .filter(machine -> isMember(machine) && isGone(machine))
            .count();
    boolean stacked =
        facts
            .controlPlane()
            .filter(plane -> Facts.kind(plane).equals("KubeadmControlPlane"))
            .filter(plane ->
                !plane.at("/spec/kubeadmConfigSpec/clusterConfiguration/etcd").has("external"))
            .isPresent();
    int members = facts.cluster().at("/status/controlPlane/replicas").asInt();
    return stacked && members > 0 && 2 * gone >= members;
  }

  private static boolean isMember(JsonNode machine) {
    return MachineWaits.isControlPlane(machine) && machine.path("status").has("nodeRef");
  }

  private static boolean isGone(JsonNode machine) {
    return Stream.of(Fault.TYPE, "InfrastructureReady")
        .flatMap(type -> Reported.unmet(machine, type).stream())
        .anyMatch(condition -> condition.cause() == Cause.HostGone);
  }

  private boolean hasLasted(String since) {
    return LatestProgress.parse(since).filter(facts.now().minus(PATIENCE)::isAfter).isPresent();
  }

  private static String annotate(JsonNode machine, String change) {
    return Facts.kubectl("annotate", machine) + " " + Facts.word(change);
  }
}
