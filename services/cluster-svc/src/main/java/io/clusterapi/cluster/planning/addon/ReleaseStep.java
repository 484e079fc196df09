package io.clusterapi.cluster.planning.addon;

import io.clusterapi.cluster.planning.addon.HelmWork.Place;
import io.clusterapi.cluster.planning.addon.ReleaseMemory.Installed;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.ControlPlaneObserved;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Obstacles;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.RestoreCount;
import io.clusterapi.loop.plan.RolloutGate;
import io.clusterapi.loop.plan.RolloutGate.Distance;
import io.clusterapi.model.addons.HelmReleaseProxy;
import io.clusterapi.model.addons.ReleaseAdoption;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.planning.Activity;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.rollout.ClusterRollout;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds the next act on a release: render, change, check. An edit is a part of the Cluster's
 * rollout, and needs its permit. All else is a repair, such as the values for a new Kubernetes
 * version.
 */
final class ReleaseStep {
  private final ReleaseScope scope;
  private final ReleaseMemory memory;
  private final ClusterSnapshot snapshot;
  private final Cluster cluster;
  private final ChartView chart;
  private final ReleaseClaims claims;
  private final ReleaseHolds holds;
  private final Obstacles obstacles;
  private final Optional<ClusterRollout> rollout;

  ReleaseStep(
      ReleaseScope scope,
      Cluster cluster,
      ChartView chart,
      Collection<ChartView> charts,
      Obstacles obstacles) {
    this.scope = scope;
    this.memory = scope.memory();
    this.snapshot = scope.snapshot();
    this.cluster = cluster;
    this.chart = chart;
    this.claims = new ReleaseClaims(scope, chart, charts);
    this.holds = new ReleaseHolds(scope, cluster, chart, claims);
    this.obstacles = obstacles;
    this.rollout = ClusterRollout.of(cluster.getMetadata().getAnnotations());
  }

  void plan() {
    if (scope.object().getStatus().conditions == null) {
      memory.founding = !isInitialized() || hasNoReadyMachine();
      scope.show(
          AddonReason.PreparingToHelmInstall, "Waiting for the control plane to be initialized");
    }
    if (chart.isWanted()) {
      memory.abandonedAt = null;
      memory.possibleSuccessor = null;
    } else if (memory.abandonedAt == null) {
      memory.abandonedAt = scope.now();
    }
    Optional<Operation> running = scope.findRunning();
    if (running.isPresent()) {
      if (!mustStop(running.get())) {
        return;
      }
      running.get().forget();
    }
    if (!chart.isWanted()) {
      abandon();
      return;
    }
    Place place = claims.place();
    Optional<ChartView> rival = claims.findRival();
    Optional<String> hold =
        holds
            .findUninstallHold(
                "HelmChartProxy %s now specifies the release %s".formatted(chart.name(), place))
            .or(() -> rival.isEmpty() ? holds.findReplacementHold() : Optional.empty());
    if (hold.isEmpty() || memory.deployed == null) {
      scope.object().setSpec(chart.describeFor(snapshot, place));
    }
    Optional<Place> unreachable = claims.findUnreachable();
    if (hold.isPresent()) {
      showHold(hold.get());
    } else if (unreachable.isPresent()) {
      showConflict(
          ("HelmChartProxy %s has installed the release %s, which Helm cannot rename to %s."
                  + " To take over that release, set spec.namespace and spec.releaseName to match it;"
                  + " otherwise remove the annotation %s")
              .formatted(chart.predecessor(), unreachable.get(), place, ReleaseAdoption.REPLACES));
    } else if (rival.isPresent()) {
      memory.disown(place);
      showConflict(
          "HelmChartProxy %s already manages the release %s: delete that HelmChartProxy%s"
              .formatted(
                  rival.get().name(),
                  place,
                  chart.replaces(rival.get())
                      ? " or stop it from selecting the Cluster, so that this one can take over the release"
                      : ", or change spec.releaseName"));
    } else if (chart.isOnce() && isIntact()) {
      awaitWorkloads();
    } else if (chart.version() == null) {
      show(
          AddonReason.PreparingToHelmInstall,
          "Waiting for HelmChartProxy " + chart.name() + " to resolve its chart version");
    } else if (isInitialized()) {
      render();
    } else {
      show(AddonReason.PreparingToHelmInstall, "Waiting for the control plane to be initialized");
    }
  }

  /**
   * A begun change outlasts its window. It does not outlast an obstacle, nor does an uninstall or a
   * handover outlast its cause.
   */
  private boolean mustStop(Operation running) {
    return ReleaseScope.findChange(running)
        .filter(change ->
            !obstacles.admit(Activity.Repair)
                || !holds.findObsolete().containsAll(change.obsolete())
                || (change.render() != null && isRevoked(change)))
        .isPresent();
  }

  private boolean isRevoked(HelmWork.Change change) {
    String predecessor = change.verdict() == null ? null : change.verdict().predecessor();
    if (!chart.isWanted() || !change.place().equals(claims.place())) {
      // A first install gives way to a release that the chart can inherit.
      return predecessor != null || (chart.isWanted() && claims.findInheritance().isPresent());
    }
    return !Objects.equals(predecessor, holds.decide().predecessor())
        || claims.findRival().isPresent()
        || holds.findReplacementHold().isPresent();
  }

  private boolean isInitialized() {
    return cluster.getStatus() != null
        && cluster.getStatus().initialization != null
        && Boolean.TRUE.equals(cluster.getStatus().initialization.controlPlaneInitialized);
  }

  /** Such a cluster may lack its network, and would pass no pre-flight. */
  private boolean hasNoReadyMachine() {
    return snapshot
        .view(ControlPlaneObserved.class)
        .map(ControlPlaneObserved::getCounts)
        .filter(counts -> counts.getReplicas() > 0 && counts.getReady() == 0)
        .isPresent();
  }

  private boolean isIntact() {
    return memory.installed != null
        && memory.attempt == null
        && memory.installed.restores() >= RestoreCount.of(snapshot);
  }

  private String findRunningVersion() {
    return snapshot
        .view(ControlPlaneObserved.class)
        .map(ControlPlaneObserved::getVersion)
        .filter(version -> !version.isEmpty())
        .or(() -> Optional.ofNullable(memory.installed).map(Installed::kubernetes))
        .or(() -> snapshot.view(ControlPlaneDesired.class).map(ControlPlaneDesired::getVersion))
        .orElse("");
  }

  private void render() {
    String kubernetes = findRunningVersion();
    HelmWork.Render render =
        new HelmWork.Render(
            chart.name(),
            chart.version(),
            kubernetes,
            memory.installed == null ? kubernetes : memory.installed.kubernetes(),
            memory.rendered == null ? null : memory.rendered.salt());
    String inputs = ValuesInputs.fingerprint(chart, cluster, render, snapshot);
    if (inputs.equals(memory.renderedFor)) {
      install(render, inputs);
      return;
    }
    if (scope.hasFailed(inputs)) {
      // An edit that fails here must not pass for complete in its stage.
      report(Distance.OUTDATED, ChildNames.suffix(16, scope.uid(), chart.revision()));
      scope.object().getStatus().chartGeneration = chart.generation();
    }
    scope.begin(HelmWork.RENDER, render, inputs, "rendering the chart's values");
  }

  private void install(HelmWork.Render render, String inputs) {
    Installed installed = memory.installed;
    HelmWork.Rendered rendered = memory.rendered;
    boolean same = installed != null && installed.digest().equals(rendered.digest());
    boolean renamed = !chart.isOnce() && !claims.place().equals(memory.deployed);
    if (same && !renamed && isIntact()) {
      // Release 0.7 did not store it.
      memory.deployedChart = chart.chartName();
      memory.installed =
          new Installed(
              installed.digest(),
              installed.token(),
              render.kubernetes(),
              installed.restores(),
              installed.at());
      awaitWorkloads();
      return;
    }
    boolean edited =
        installed == null
            || renamed
            || !(same || chart.isOnce() || installed.digest().equals(rendered.formerDigest()));
    String token = edited ? rendered.formerDigest() : installed.token();
    boolean takesBack = memory.attempt != null && !memory.attempt.equals(token);
    if (mayChange(
        edited || takesBack,
        token,
        "Release "
            + claims.place()
            + " needs to be deployed with chart version "
            + chart.version()
            + " and the current values")) {
      if (!memory.places.contains(claims.place())) {
        memory.places.add(claims.place());
      }
      claims
          .findInheritance()
          .ifPresent(
              place -> memory.adopted = new ReleaseMemory.Adopted(place, chart.chartName(), true));
      HelmWork.Verdict verdict = holds.decide();
      boolean generated = chart.adoptsGenerated() || ReleaseAdoption.adoptsGenerated(cluster);
      change(
          new HelmWork.Change(
              chart.name(),
              holds.findObsolete(),
              render,
              rendered.digest(),
              RestoreCount.of(snapshot),
              claims.place(),
              memory.deployed,
              claims.findSearch(generated).orElse(null),
              verdict),
          token,
          // A new claim or permission ends the pause after a failure.
          ChildNames.suffix(
              16,
              inputs,
              claims.place().toString(),
              String.valueOf(chart.predecessor()),
              List.of(verdict, holds.isAllowed(), generated).toString()),
          "installing chart version %s as Helm release %s"
              .formatted(chart.version(), claims.place()));
    }
  }

  private void showHold(String message) {
    scope.withdrawReport();
    show(AddonReason.UninstallHeld, message);
  }

  private void showConflict(String message) {
    scope.withdrawReport();
    show(AddonReason.ReleaseConflict, message);
  }

  /** The chart no longer wants its release, which is handed over, kept or uninstalled. */
  private void abandon() {
    String cause =
        "HelmChartProxy "
            + chart.name()
            + (chart.deleted() ? " is deleted" : " no longer selects the Cluster");
    if (memory.attempt == null && claims.isChangedByAnother()) {
      // After a revert, Helm's record tells whether the release is still as this chart left it.
      memory.attempt = ChildNames.suffix(16, scope.uid(), "handover");
    }
    Optional<ChartView> heir = claims.findHeir();
    heir.or(claims::findPossibleSuccessor)
        .ifPresent(next -> memory.possibleSuccessor = next.name());
    if (heir.isPresent()) {
      awaitHeir(cause, heir.get());
    } else {
      uninstall(cause);
    }
  }

  /** The HelmReleaseProxy stays until Helm has carried the handover out, so a revert finds it. */
  private void awaitHeir(String cause, ChartView heir) {
    Optional<String> hold =
        memory.findDeployed().flatMap(place -> holds.findReplacementHold(chart, heir, place));
    boolean replaces = !claims.findDeployedChart(chart).equals(heir.chartName());
    if ((replaces && chart.isOnce()) || (hold.isPresent() && leavesUnmanaged())) {
      scope.drop(cause + ", and leaves its release installed");
    } else if (hold.isPresent()) {
      showHold(hold.get());
    } else {
      scope.withdrawReport();
      boolean held =
          claims
              .findProxy(heir)
              .map(HelmReleaseProxy::getStatus)
              .map(status -> Conditions.reason(status.conditions, "Ready"))
              .filter(AddonReason.RolloutHeld.name()::equals)
              .isPresent();
      show(
          held ? AddonReason.RolloutHeld : AddonReason.HelmReleasePending,
          "%s. The Helm release stays installed until HelmChartProxy %s has taken it over"
              .formatted(cause, heir.name()));
    }
  }

  private boolean leavesUnmanaged() {
    return chart.deleted() && chart.kept();
  }

  private void uninstall(String cause) {
    List<Place> obsolete = holds.findObsolete();
    Optional<ChartView> replacement =
        obsolete.isEmpty() ? Optional.empty() : claims.findPendingReplacement();
    Optional<String> hold = holds.findUninstallHold(cause);
    String token = ChildNames.suffix(16, scope.uid(), "uninstall");
    if (replacement.isPresent()) {
      // One permit covers both releases.
      report(Distance.OUTDATED, token);
      show(
          AddonReason.HelmReleasePending,
          "%s. The Helm release stays installed until HelmChartProxy %s can replace it"
              .formatted(cause, replacement.get().name()));
    } else if (hold.isPresent() && !leavesUnmanaged()) {
      showHold(hold.get());
    } else if (obsolete.isEmpty()) {
      scope.drop(cause + (memory.deployed == null ? "" : ", and leaves its release installed"));
    } else {
      Place first = obsolete.getFirst();
      boolean deployed = first.equals(memory.deployed);
      if (mayChange(
          true,
          token,
          (deployed ? "Release " : "Any failed install of ") + first + " is to be uninstalled")) {
        change(
            new HelmWork.Change(
                chart.name(),
                obsolete,
                null,
                null,
                0,
                first,
                memory.deployed,
                null,
                new HelmWork.Verdict(null, false)),
            token,
            chart.revision(),
            "Helm uninstalls " + (deployed ? "release " : "any failed install of ") + first);
      }
    }
  }

  private boolean mayChange(boolean edit, String token, String due) {
    RolloutGate gate = report(edit ? Distance.OUTDATED : Distance.STARTING, token);
    Optional<String> wait = obstacles.findWait(edit ? Activity.Replacement : Activity.Repair);
    if (wait.isPresent()) {
      show(AddonReason.HelmReleasePending, due + ". " + wait.get());
    } else if (gate.isHeld()) {
      show(
          AddonReason.RolloutHeld,
          due
              + ". "
              + rollout
                  .flatMap(ClusterRollout::describeEditWait)
                  .orElse("Waiting until the change is permitted to roll out"));
    } else if (!snapshot
        .view(WorkloadObserved.class)
        .map(WorkloadObserved::getConnected)
        .orElse(false)) {
      show(AddonReason.HelmReleasePending, due + ". Waiting for the cluster's API server");
    } else {
      return true;
    }
    return false;
  }

  private void change(HelmWork.Change change, String token, String inputs, String act) {
    memory.attempt = token;
    scope.object().getStatus().status = scope.hasFailed(inputs) ? "failed" : "pending";
    show(AddonReason.HelmReleasePending, act);
    scope.begin(HelmWork.CHANGE + ":" + chart.lane(snapshot.namespace()), change, inputs, act);
  }

  /** The wait holds no process of Helm, so charts may wait for each other. */
  private void awaitWorkloads() {
    Installed installed = memory.installed;
    if (!(chart.has("wait") || chart.has("atomic")) || "".equals(memory.waiting)) {
      memory.founding = false;
      report(Distance.REACHED, installed.token());
      show(AddonReason.Ready, "");
      return;
    }
    report(Distance.STARTING, installed.token());
    String waiting = Objects.requireNonNullElse(memory.waiting, "the release's workloads");
    if (scope.now().isBefore(installed.at().plus(chart.timeout()))) {
      show(AddonReason.HelmReleasePending, "Waiting for " + waiting);
    } else {
      show(
          AddonReason.HelmReleaseNotReady,
          "spec.options.timeout has expired, and the release is still waiting for "
              + waiting
              + ": check its Pods in the workload cluster");
    }
    if (memory.checkAt != null && scope.now().isBefore(memory.checkAt)) {
      scope.wakeAt(memory.checkAt);
    } else {
      scope.begin(
          HelmWork.CHECK,
          new HelmWork.Check(claims.place(), chart.has("waitForJobs")),
          installed.digest(),
          "checking the release's workloads");
    }
  }

  private RolloutGate report(Distance distance, String token) {
    RolloutGate gate =
        RolloutGate.of(
            scope.object(),
            obstacles,
            rollout.filter(_ -> !memory.founding),
            scope.now(),
            () -> new RolloutGate.Facts(distance, token, null, 0, null, null));
    gate.writeReport(scope.object());
    return gate;
  }

  private void show(AddonReason reason, String message) {
    scope.object().getStatus().chartGeneration = chart.generation();
    scope.show(reason, message);
  }
}
