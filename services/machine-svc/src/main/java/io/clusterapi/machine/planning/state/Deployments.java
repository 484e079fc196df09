package io.clusterapi.machine.planning.state;

import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineDeploymentSpec;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.rollout.Checkpoint;
import io.clusterapi.rollout.RefreshStart;
import io.clusterapi.rollout.RolloutReport;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads a MachineDeployment: its current set, its restarts, its replicas and its hold. */
public final class Deployments {
  private Deployments() {}

  /**
   * The set with the deployment's template: the largest, then the oldest. After spec.rollout.after
   * has passed, the set must be newer than that time.
   */
  public static Optional<MachineSet> currentSet(
      MachineDeployment deployment, List<MachineSet> sets, Instant now) {
    String wanted = rolloutKey(deployment.getSpec().template.spec);
    List<MachineSet> equal =
        sets.stream()
            .filter(set -> !Objects.isDeleting(set))
            .filter(set -> rolloutKey(set.getSpec().template.spec).equals(wanted))
            .toList();
    List<MachineSet> renewed =
        equal.stream()
            .filter(set ->
                rolloutAfter(deployment, now).filter(time -> created(set).isBefore(time)).isEmpty())
            .toList();
    // A set that is newer than that time proves that the time has passed, even if the clock was set
    // back.
    boolean due = rolloutAfter(deployment, now).filter(now::isBefore).isEmpty();
    return (due || !renewed.isEmpty() ? renewed : equal)
        .stream()
            .min(
                Comparator.<MachineSet>comparingInt(set -> -specReplicas(set))
                    .thenComparing(set -> set.getMetadata().getCreationTimestamp())
                    .thenComparing(set -> set.getMetadata().getName()));
  }

  /** Whether the time of a restart has passed and the set is older than that time. */
  public static boolean isOverdue(MachineDeployment deployment, MachineSet set, Instant now) {
    return rolloutAfter(deployment, now).filter(time -> isOverdue(set, time, now)).isPresent();
  }

  public static boolean isOverdue(MachineSet set, Instant time, Instant now) {
    return !now.isBefore(time) && created(set).isBefore(time);
  }

  /** spec.rollout.after, and the times of a CredentialRotation and a refresh. */
  public static Stream<String> restartTimes(MachineDeployment deployment) {
    return Stream.concat(
        Stream.ofNullable(deployment.getSpec().rollout)
            .flatMap(rollout -> Stream.ofNullable(rollout.after)),
        Stream.concat(
            RotatedWorkers.find(deployment).stream(),
            RefreshStart.of(deployment).map(start -> start.at().toString()).stream()));
  }

  /** The latest of those times that has passed; else the next. */
  public static Optional<String> findRestart(MachineDeployment deployment, Instant now) {
    Comparator<String> byTime = Comparator.comparing(Deployments::toInstant);
    return restartTimes(deployment)
        .filter(time -> !now.isBefore(toInstant(time)))
        .max(byTime)
        .or(() -> restartTimes(deployment).min(byTime));
  }

  static Optional<Instant> rolloutAfter(MachineDeployment deployment, Instant now) {
    return findRestart(deployment, now).map(Deployments::toInstant);
  }

  /** In whole seconds, like the creation time of a set. */
  public static Instant toInstant(String time) {
    return OffsetDateTime.parse(time).toInstant().truncatedTo(ChronoUnit.SECONDS);
  }

  static Instant created(MachineSet set) {
    return Instant.parse(set.getMetadata().getCreationTimestamp());
  }

  /**
   * The parts of a template whose change needs new Machines. Labels, timeouts, gates and taints do
   * not.
   */
  public static String rolloutKey(MachineSpec template) {
    StringBuilder key = new StringBuilder();
    key.append(template.version).append('|').append(template.failureDomain).append('|');
    if (template.bootstrap.configRef != null) {
      key.append(template.bootstrap.configRef.kind).append('/');
      key.append(template.bootstrap.configRef.name);
    } else {
      key.append(template.bootstrap.dataSecretName);
    }
    key.append('|').append(template.infrastructureRef.kind).append('/');
    key.append(template.infrastructureRef.name);
    return key.toString();
  }

  public static int replicas(MachineDeployment deployment) {
    return deployment.getSpec().replicas == null ? 1 : deployment.getSpec().replicas;
  }

  public static int specReplicas(MachineSet set) {
    return set.getSpec().replicas == null ? 1 : set.getSpec().replicas;
  }

  /** Whether the deployment has reported that its edit, a rotation or a refresh is held. */
  public static boolean isHeld(MachineDeployment deployment) {
    return RolloutReport.of(Objects.annotations(deployment))
            .filter(report ->
                report.state() == RolloutReport.State.Held
                    || (report.refresh() != null
                        && report.refresh().state() == RolloutReport.State.Held)
                    || (report.rotation() != null
                        && report.rotation().state() == RolloutReport.State.Held))
            .isPresent()
        || Checkpoint.of(Objects.annotations(deployment)).isPresent();
  }

  public static boolean isOnDelete(MachineDeployment deployment) {
    MachineDeploymentSpec.Rollout rollout = deployment.getSpec().rollout;
    return rollout != null && rollout.strategy != null && "OnDelete".equals(rollout.strategy.type);
  }
}
