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
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.model.rollout.ClusterRollout;
import io.clusterapi.model.rollout.UninstallGuard;
import io.clusterapi.planning.Activity;
import io.clusterapi.planning.ChildNames;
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
    this.obstacles = obstacles;
    this.rollout = ClusterRollout.of(cluster.getMetadata().getAnnotations());
  }

  void plan() {
    if (scope.object().getStatus().conditions == null) {
      memory.founding = !isInitialized() || hasNoReadyMachine();
      scope.show(
          AddonReason.PreparingToHelmInstall, "Waiting for the control plane to be initialized");
    }
    Optional<Operation> running = scope.findRunning();
    if (running.isPresent()) {
      if (!mustStop(running.get())) {
        return;
      }
      running.get().forget();
    }
    if (!chart.isWanted()) {
      uninstall();
      return;
    }
    claims.findInheritance().ifPresent(place -> memory.adopt(place, chart.chartName()));
    Optional<String> hold = findHold();
    if (hold.isPresent()) {
      showHold(
          "HelmChartProxy %s names the release %s".formatted(chart.name(), claims.place()),
          hold.get());
      return;
    }
    scope.object().setSpec(chart.describeFor(snapshot, claims.place()));
    Optional<ChartView> rival = claims.findRival();
    if (rival.isPresent()) {
      memory.disown(claims.place());
      scope.withdrawReport();
      show(
          AddonReason.ReleaseConflict,
          ("The older HelmChartProxy %s already manages the release %s: delete it, or"
                  + " change spec.releaseName")
              .formatted(rival.get().name(), claims.place()));
    } else if (chart.isOnce() && isIntact()) {
      awaitWorkloads();
    } else if (chart.version() == null) {
      show(
          AddonReason.PreparingToHelmInstall,
          "Waiting for HelmChartProxy " + chart.name() + " to resolve its version");
    } else if (isInitialized()) {
      render();
    } else {
      show(AddonReason.PreparingToHelmInstall, "Waiting for the control plane to be initialized");
    }
  }

  /**
   * A begun change outlasts its window. It does not outlast an obstacle, nor an uninstall its
   * cause.
   */
  private boolean mustStop(Operation running) {
    return ReleaseScope.findChange(running)
        .filter(
            change ->
                !obstacles.admit(Activity.Repair)
                    || !findObsolete().containsAll(change.obsolete())
                    || claims.findPendingSuccessor(false).isPresent())
        .isPresent();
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
            + " is to be deployed with version "
            + chart.version()
            + " and its values")) {
      if (!memory.places.contains(claims.place())) {
        memory.places.add(claims.place());
      }
      change(
          new HelmWork.Change(
              chart.name(),
              findObsolete(),
              render,
              rendered.digest(),
              RestoreCount.of(snapshot),
              claims.place(),
              memory.deployed,
              claims.findSearch().orElse(null)),
          token,
          inputs,
          "Helm installs version %s as release %s".formatted(chart.version(), claims.place()));
    }
  }

  /** The releases to uninstall. Every uninstall comes from this list. */
  private List<Place> findObsolete() {
    return askGuard().isPresent()
        ? List.of()
        : memory.places.stream().filter(this::isUnwanted).toList();
  }

  /** Why the deployed release stays although no chart wants it. */
  private Optional<String> findHold() {
    return memory.findDeployed().filter(this::isUnwanted).flatMap(place -> askGuard());
  }

  private Optional<String> askGuard() {
    return UninstallGuard.findHold(
        cluster.getMetadata(), chart.kept(), scope.object().getMetadata());
  }

  private boolean isUnwanted(Place place) {
    return !chart.isOnce() && !claims.isWanted(place);
  }

  private void showHold(String cause, String hold) {
    scope.withdrawReport();
    show(
        AddonReason.UninstallHeld,
        "%s, but release %s stays because %s. Revert the change, or annotate HelmReleaseProxy %s with %s=true to uninstall. Delete that object to leave the release unmanaged"
            .formatted(
                cause,
                memory.deployed,
                hold,
                scope.object().getMetadata().getName(),
                Protection.ALLOW_DELETION));
  }

  private void uninstall() {
    String cause =
        "HelmChartProxy "
            + chart.name()
            + (chart.deleted() ? " is deleted" : " no longer selects the Cluster");
    List<Place> obsolete = findObsolete();
    Optional<ChartView> successor = claims.findPendingSuccessor(!obsolete.isEmpty());
    Optional<String> hold = findHold();
    String token = ChildNames.suffix(16, scope.uid(), "uninstall");
    if (successor.isPresent()) {
      // One permit covers both releases.
      report(Distance.OUTDATED, token);
      show(
          AddonReason.HelmReleasePending,
          "%s. Its release stays until HelmChartProxy %s can replace it"
              .formatted(cause, successor.get().name()));
    } else if (hold.isPresent() && !(chart.deleted() && chart.kept())) {
      showHold(cause, hold.get());
    } else if (obsolete.isEmpty()) {
      scope.drop(cause + (memory.deployed == null ? "" : ", and leaves its release installed"));
    } else {
      Place first = obsolete.get(0);
      boolean deployed = first.equals(memory.deployed);
      if (mayChange(
          true,
          token,
          (deployed ? "Release " : "Any failed install of ") + first + " is to be uninstalled")) {
        change(
            new HelmWork.Change(
                chart.name(), obsolete, null, null, 0, first, memory.deployed, null),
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
                  .orElse("The change waits for its permit"));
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
            rollout.filter(any -> !memory.founding),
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
