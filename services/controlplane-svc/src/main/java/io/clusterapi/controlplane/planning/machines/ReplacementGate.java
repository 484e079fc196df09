package io.clusterapi.controlplane.planning.machines;

import io.clusterapi.controlplane.planning.cluster.ControlPlaneSpecs;
import io.clusterapi.controlplane.planning.cluster.KnownCluster;
import io.clusterapi.controlplane.planning.cluster.Versions;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.ControlPlaneMemory;
import io.clusterapi.controlplane.planning.state.RestoreMemory.Phase;
import io.clusterapi.controlplane.planning.state.Restores;
import io.clusterapi.controlplane.planning.state.RunningSpec;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.RolloutGate;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.controlplane.KubeadmControlPlaneSpec;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.planning.Activity;
import io.clusterapi.planning.Arbiter;
import io.clusterapi.planning.Obstacle;
import io.clusterapi.planning.Permit;
import io.clusterapi.topology.plan.TopologyLabels;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Asks the {@link Arbiter} which Machines a control plane may replace, and from which spec it
 * builds new ones.
 */
public final class ReplacementGate {
  /** A held rollout would have renewed the certificates, so a hold must not outlast them. */
  private static final int LAST_DAYS = 7;

  private final KubeadmControlPlane controlPlane;
  private final UpToDate declared;
  private final RunningSpec running;
  private final RolloutGate gate;
  private final Set<Obstacle> holds = EnumSet.noneOf(Obstacle.class);
  private final KubeadmControlPlane permitted;
  private final UpToDate upToDate;

  /**
   * @param lacksSnapshot whether a schedule still wants its snapshot before the declared version
   */
  public ReplacementGate(
      KubeadmControlPlane controlPlane,
      KnownCluster cluster,
      ControlPlaneMemory memory,
      List<ControlPlaneMachine> machines,
      BooleanSupplier lacksSnapshot,
      ClusterSnapshot snapshot) {
    this.controlPlane = controlPlane;
    this.declared = UpToDate.of(controlPlane, memory, machines, snapshot.now());
    Optional<EtcdRestore> restore =
        Restores.findRunning(cluster, snapshot)
            .filter(found -> memory.restores().contains(found.getMetadata().getName()));
    // The Machines that a restore removes say nothing about the spec that it boots.
    boolean removing =
        restore
            .filter(found -> Restores.memory(found, snapshot).phase() == Phase.RemovingMachines)
            .isPresent();
    this.running =
        RunningSpecs.observe(
            controlPlane, removing ? List.of() : machines, declared, memory.running());
    this.gate = ControlPlaneHold.gate(controlPlane, machines, declared, running, snapshot);
    holds.addAll(new Permit(!gate.isHeld()).obstacles());
    if (ControlPlaneSpecs.isInitialized(controlPlane) && edit() == Activity.Upgrade) {
      findHoldOfUpgrade(machines, lacksSnapshot, snapshot).ifPresent(holds::add);
    }
    // A restore keeps the version that has passed its checks.
    boolean follows = admitsEdit() && (restore.isEmpty() || edit() != Activity.Upgrade);
    KubeadmControlPlane spec = follows ? controlPlane : running.applyTo(controlPlane);
    // A topology holds a change by leaving this spec as it is.
    boolean held = !holds.isEmpty() || RolloutGate.isWaiting(snapshot);
    this.permitted = held ? renewingInTime(spec) : spec;
    UpToDate differences =
        permitted == controlPlane
            ? declared
            : UpToDate.of(permitted, memory, machines, snapshot.now());
    this.upToDate = differences.only(this::isAdmitted);
  }

  private Optional<Obstacle> findHoldOfUpgrade(
      List<ControlPlaneMachine> machines, BooleanSupplier lacksSnapshot, ClusterSnapshot snapshot) {
    String version = controlPlane.getSpec().version;
    if (Versions.of(version).getMinor() < Versions.of(running.version()).getMinor()
        && snapshot
            .view(ClusterDesired.class)
            .filter(
                cluster ->
                    cluster
                        .getMeta()
                        .getAnnotations()
                        .containsKey(TopologyLabels.SKIP_VERSION_CHECK))
            .isEmpty()) {
      return Optional.of(Obstacle.Downgrade);
    }
    boolean begun = machines.stream().anyMatch(machine -> machine.version().equals(version));
    return !begun && lacksSnapshot.getAsBoolean()
        ? Optional.of(Obstacle.NoSnapshot)
        : Optional.empty();
  }

  private Activity edit() {
    return running.version().equals(controlPlane.getSpec().version)
        ? Activity.Replacement
        : Activity.Upgrade;
  }

  /** Whether a Machine may be replaced for this difference. */
  private boolean isAdmitted(String difference) {
    return switch (difference) {
      case UpToDate.EXPIRING -> Arbiter.admits(Activity.Renewal, holds);
      case UpToDate.ROTATED -> Arbiter.admits(Activity.Rotation, holdsOfRotation());
      default -> admitsEdit();
    };
  }

  /** A rotation has a permit of its own. */
  private Set<Obstacle> holdsOfRotation() {
    Set<Obstacle> own = EnumSet.copyOf(holds);
    own.remove(Obstacle.NoPermit);
    own.addAll(new Permit(gate.admitsRotation()).obstacles());
    return own;
  }

  private static KubeadmControlPlane renewingInTime(KubeadmControlPlane controlPlane) {
    KubeadmControlPlane copy = Mapper.copy(controlPlane, KubeadmControlPlane.class);
    KubeadmControlPlaneSpec spec = copy.getSpec();
    if (spec.rollout == null) {
      spec.rollout = new KubeadmControlPlaneSpec.Rollout();
    }
    if (spec.rollout.before == null || spec.rollout.before.certificatesExpiryDays == null) {
      spec.rollout.before = new KubeadmControlPlaneSpec.RolloutBefore();
      spec.rollout.before.certificatesExpiryDays = LAST_DAYS;
    }
    return copy;
  }

  /** Whether the declared spec may reach the Machines. */
  public boolean admitsEdit() {
    return Arbiter.admits(edit(), holds);
  }

  /** The version that runs, while another declared version is held. */
  public Optional<String> findHeldVersion() {
    return edit() == Activity.Upgrade && !admitsEdit()
        ? Optional.of(running.version())
        : Optional.empty();
  }

  /** The first obstacle of the declared spec; empty if it is admitted. */
  public Optional<Obstacle> findHold() {
    return Arbiter.findStop(edit(), holds).map(Arbiter.Stop::obstacle);
  }

  /**
   * The spec that a restore will boot if it begins now. A restore is the only way to an older
   * version, and one that names the declared version is its own permit.
   */
  public KubeadmControlPlane specToBoot(EtcdRestore restore) {
    Set<Obstacle> others = EnumSet.copyOf(holds);
    others.remove(Obstacle.Downgrade);
    return controlPlane.getSpec().version.equals(restore.getSpec().version)
            || Arbiter.admits(edit(), others)
        ? controlPlane
        : running.applyTo(controlPlane);
  }

  public RunningSpec running() {
    return running;
  }

  RolloutGate gate() {
    return gate;
  }

  public KubeadmControlPlane permitted() {
    return permitted;
  }

  UpToDate declared() {
    return declared;
  }

  UpToDate upToDate() {
    return upToDate;
  }
}
