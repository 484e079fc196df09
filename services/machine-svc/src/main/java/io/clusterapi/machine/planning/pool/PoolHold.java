package io.clusterapi.machine.planning.pool;

import io.clusterapi.events.PoolInstance;
import io.clusterapi.events.PoolInstancesObserved;
import io.clusterapi.loop.plan.RefreshGate;
import io.clusterapi.loop.plan.RolloutGate;
import io.clusterapi.loop.plan.RolloutGate.Distance;
import io.clusterapi.machine.planning.machine.MachineTraits;
import io.clusterapi.machine.planning.set.PreflightChecks;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.machine.planning.state.RotatedWorkers;
import io.clusterapi.model.Groups;
import io.clusterapi.model.bootstrap.PoolBootstrap;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachinePool;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.rollout.ReplacingFields;
import io.clusterapi.rollout.PoolSettings;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds the rollout of a MachinePool. Its target combines the pool, its bootstrap configuration and
 * its infrastructure pool.
 */
final class PoolHold {
  private final PoolScope scope;
  private final List<Machine> machines;
  private final Optional<PoolSettings> settings;
  private final boolean governed;
  private final PoolRefresh refresh;
  private final RolloutGate gate;

  PoolHold(PoolScope scope, List<Machine> machines) {
    this.scope = scope;
    this.machines = machines;
    this.settings =
        scope.report().flatMap(report -> PoolSettings.of(report.getMeta().getAnnotations()));
    this.governed = RolloutGate.findState(scope.snapshot()).isPresent();
    this.refresh = new PoolRefresh(scope);
    this.gate = RolloutGate.of(scope.object(), scope.snapshot(), this::facts);
  }

  RolloutGate gate() {
    return gate;
  }

  /**
   * The pool as new instances get it, if its version is held back. Between two windows it follows
   * the control plane.
   */
  Optional<MachineSet> findHeldVersion() {
    if (!gate.isHeld()
        || scope.memory().launch() == null
        || (gate.isAdmitted()
            && PreflightChecks.failing(
                    PoolMachines.asJoining(scope.template().version, scope), scope.snapshot())
                .isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(PoolMachines.asJoining(scope.memory().version(), scope));
  }

  /** The source of the running instances' data, while the hold keeps the declared source back. */
  Optional<BootstrapSource> findHeldSource() {
    return findFormerSource().filter(_ -> governed && (!isReleased() || isRenderingDue()));
  }

  /** The condition RollingOut. */
  Condition show(Condition rollingOut) {
    Condition shown = gate.show(rollingOut);
    findHeldSource()
        .filter(_ -> gate.isHeld() && gate.isStopped())
        .ifPresent(source ->
            shown.setMessage(
                shown.getMessage()
                    + ("\nScaling and remediation still need %s %s: do not delete it, or apply it again if you"
                            + " have deleted it")
                        .formatted(source.kind(), source.name())));
    return shown;
  }

  /** The report stays as it is until the provider has said which instances an edit outdates. */
  void writeReport() {
    PoolMemory.Launch launch = scope.memory().launch();
    boolean judged =
        launch == null
            || settings
                .map(PoolSettings::launch)
                .filter(PoolSettings.launchOf(launch.version(), launch.bootstrapRevision())::equals)
                .isPresent();
    if (!governed || judged || isOutdated() || gate.isRestartDue()) {
      gate.writeReport(scope.object());
    }
  }

  /** The annotations of the request. */
  Map<String, String> requestAnnotations() {
    Map<String, String> annotations = new TreeMap<>(RefreshGate.copyImagePin(scope.snapshot()));
    if (!governed) {
      return annotations;
    }
    annotations.put(
        PoolSettings.RELEASED, isReleased() ? String.join(",", declaredSettings()) : "");
    findHeldSource()
        .ifPresent(
            source -> annotations.put(PoolBootstrap.FORMER, source.kind() + "/" + source.name()));
    return annotations;
  }

  /** A cloud that replaces the instances itself gets new settings only inside a window. */
  private boolean isReleased() {
    return isOutdated()
        && (scope.report().filter(PoolInstancesObserved::getCloudReplaces).isPresent()
            ? !gate.isHeld()
            : gate.isAdmitted());
  }

  private Optional<BootstrapSource> findFormerSource() {
    return Optional.ofNullable(scope.memory().source())
        .filter(running -> !scope.declaredSource().equals(Optional.of(running)));
  }

  private List<String> declaredSettings() {
    return Stream.concat(
            settings.map(PoolSettings::fingerprint).stream(),
            bootstrap(PoolBootstrap.SPEC).stream())
        .toList();
  }

  private Optional<String> bootstrap(String annotation) {
    return scope
        .bootstrap()
        .filter(_ -> scope.terms().isEmpty())
        .map(config -> config.getMeta().getAnnotations().get(annotation));
  }

  private RolloutGate.Facts facts() {
    List<String> target = new ArrayList<>(declaredSettings());
    target.add(ReplacingFields.fingerprint(scope.object()));
    List<Machine> old = isOutdated() ? findOutdated() : List.of();
    int rotated = countRotated();
    boolean available =
        !scope.counted().any(MachineTraits::deleting)
            && scope.counted().count(MachineTraits::isAvailable) >= scope.wanted();
    return new RolloutGate.Facts(
            Distance.of(isOutdated(), available),
            ReplacingFields.combine(target),
            (RotatedWorkers.findApart(scope.object()).isPresent()
                    ? userRestart(scope.object())
                    : restartTimes(scope.object()))
                .filter(time -> old.stream().anyMatch(machine -> isFromBefore(machine, time)))
                .reduce((first, second) -> first + "," + second)
                .orElse(null),
            old.size(),
            isUpgradeDue() ? scope.template().version : null,
            null,
            rotated == 0 ? null : new RolloutGate.Rotated(rotated, false))
        .at(() ->
            PoolChecks.locate(
                scope,
                machines,
                refresh.addOutdated(findOutdated(), machines),
                isCloudReplacing(),
                rotated > 0 || refresh.isOrdered()))
        .withRefresh(refresh.facts(machines, available));
  }

  /** A managed service that has been given an update finishes it. */
  private boolean isCloudReplacing() {
    return scope.report().filter(PoolInstancesObserved::getCloudReplaces).isPresent()
        && !affectsAll()
        && !outdatedIds().isEmpty();
  }

  /** The times of the user's restart and of a CredentialRotation. */
  static Stream<String> restartTimes(MachinePool pool) {
    return Stream.concat(userRestart(pool), RotatedWorkers.find(pool).stream());
  }

  private static Stream<String> userRestart(MachinePool pool) {
    return Objects.annotation(pool, Groups.RESTARTED_AT_ANNOTATION).stream();
  }

  /** Whether an edit outdates instances. The provider does not say why it calls one outdated. */
  private boolean isOutdated() {
    if (affectsAll()) {
      return true;
    }
    return countRotated() == 0 && !refresh.isOrdered()
        ? !outdatedIds().isEmpty()
        : userRestart(scope.object()).anyMatch(time -> countOutdatedBefore(time) > 0);
  }

  private int countRotated() {
    return RotatedWorkers.findApart(scope.object()).map(this::countOutdatedBefore).orElse(0);
  }

  private int countOutdatedBefore(String time) {
    Set<String> ids = outdatedIds();
    return (int)
        machines.stream()
            .filter(machine ->
                ids.contains(machine.getSpec().providerID) && isFromBefore(machine, time))
            .count();
  }

  private boolean affectsAll() {
    return isUpgradeDue()
        || settings.filter(PoolSettings::waits).isPresent()
        || findFormerSource().isPresent()
        || isRenderingDue();
  }

  /** Whether the data of the declared configuration is of an earlier spec. */
  private boolean isRenderingDue() {
    return bootstrap(PoolBootstrap.RENDERED).isPresent()
        && !bootstrap(PoolBootstrap.RENDERED).equals(bootstrap(PoolBootstrap.SPEC));
  }

  private boolean isUpgradeDue() {
    String declared = scope.template().version;
    return scope.memory().launch() != null
        && !scope.memory().launch().version().equals(declared == null ? "" : declared);
  }

  private List<Machine> findOutdated() {
    Set<String> ids = outdatedIds();
    return affectsAll()
        ? machines
        : machines.stream().filter(machine -> ids.contains(machine.getSpec().providerID)).toList();
  }

  /** A pool whose limits allow no replacement keeps its outdated instances. */
  private Set<String> outdatedIds() {
    return scope
        .group()
        .filter(group ->
            group.getCloudReplaces() || group.getMaxSurge() + group.getMaxUnavailable() > 0)
        .stream()
        .flatMap(group -> group.getInstances().stream())
        .filter(PoolInstance::getOutdated)
        .map(PoolInstance::getProviderId)
        .collect(Collectors.toSet());
  }

  /** Any new value of the annotation restarts a pool, even one that is no time. */
  private static boolean isFromBefore(Machine machine, String time) {
    try {
      return !Instant.parse(machine.getMetadata().getCreationTimestamp())
          .isAfter(OffsetDateTime.parse(time).toInstant());
    } catch (DateTimeParseException _) {
      return true;
    }
  }
}
