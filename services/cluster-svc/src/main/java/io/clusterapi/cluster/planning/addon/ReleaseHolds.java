package io.clusterapi.cluster.planning.addon;

import io.clusterapi.cluster.planning.addon.HelmWork.Place;
import io.clusterapi.model.addons.ReleaseAdoption;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.rollout.UninstallGuard;
import java.util.List;
import java.util.Optional;

/** Decides which releases the plan of one HelmReleaseProxy may uninstall or give another chart. */
record ReleaseHolds(ReleaseScope scope, Cluster cluster, ChartView chart, ReleaseClaims claims) {
  /** The releases to uninstall. Every uninstall comes from this list. */
  List<Place> findObsolete() {
    return findObjection().isPresent()
        ? List.of()
        : scope.memory().places.stream().filter(this::isUnwanted).toList();
  }

  /** Tells why the deployed release stays although no chart wants it. */
  Optional<String> findUninstallHold(String cause) {
    return scope
        .memory()
        .findDeployed()
        .filter(this::isUnwanted)
        .flatMap(place -> findObjection().map(why -> describe(cause, place, why, chart)));
  }

  /**
   * Tells why the release that the own chart wants keeps its present chart. If the planner does not
   * know that chart, the operation finds it in Helm's record.
   */
  Optional<String> findReplacementHold() {
    Optional<ChartView> owner =
        claims
            .findPredecessor()
            .or(() ->
                Optional.of(chart)
                    .filter(_ -> scope.memory().deployedChart != null)
                    .filter(_ -> claims.place().equals(scope.memory().deployed)));
    return owner.flatMap(former -> findReplacementHold(former, chart, claims.place()));
  }

  Optional<String> findReplacementHold(ChartView owner, ChartView next, Place place) {
    String deployed = claims.findDeployedChart(owner);
    if (next.isOnce() || deployed.equals(next.chartName())) {
      return Optional.empty();
    }
    String cause =
        "HelmChartProxy %s would replace chart %s with chart %s"
            .formatted(next.name(), deployed, next.chartName());
    return askGuard(owner).map(why -> describe(cause, place, why, owner));
  }

  HelmWork.Verdict decide() {
    Optional<ChartView> predecessor = claims.findPredecessor();
    return new HelmWork.Verdict(
        predecessor.map(ChartView::name).orElse(null),
        askGuard(predecessor.orElse(chart)).isEmpty()
            && predecessor.filter(ChartView::isOnce).isEmpty());
  }

  boolean isAllowed() {
    return UninstallGuard.isAllowed(scope.object().getMetadata());
  }

  /** A handover that has not worked out must not end in an uninstall. */
  private Optional<String> findObjection() {
    Optional<String> guard = askGuard(chart);
    if (guard.isPresent() || chart.isWanted() || isAllowed()) {
      return guard;
    }
    return claims
        .findNamedSuccessor()
        .map(next ->
            "the annotation %s of HelmChartProxy %s refers to this release"
                .formatted(ReleaseAdoption.REPLACES, next.name()))
        .or(() ->
            claims
                .findPossibleSuccessor()
                .map(next ->
                    "HelmChartProxy %s may be intended to replace this release"
                        .formatted(next.name())));
  }

  private Optional<String> askGuard(ChartView owner) {
    return UninstallGuard.findHold(
        cluster.getMetadata(), owner.kept(), claims.findProxy(owner).orElseThrow().getMetadata());
  }

  private boolean isUnwanted(Place place) {
    return !chart.isOnce() && !claims.isWanted(place);
  }

  private String describe(String cause, Place place, String why, ChartView owner) {
    return ("%s, but release %s stays installed because %s."
            + " Revert the change, or annotate HelmReleaseProxy %s with %s=true to uninstall the release."
            + " To leave the release installed but unmanaged, delete that HelmReleaseProxy")
        .formatted(
            cause,
            place,
            why,
            ReleasePlanner.nameOf(owner.name(), scope.snapshot().cluster()),
            Protection.ALLOW_DELETION);
  }
}
