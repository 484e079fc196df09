package io.clusterapi.cluster.planning.addon;

import io.clusterapi.cluster.planning.addon.HelmWork.Place;
import io.clusterapi.model.addons.HelmChartProxy;
import io.clusterapi.model.addons.HelmReleaseProxy;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which chart has or wants which release in one cluster, as seen by the plan of one
 * HelmReleaseProxy.
 */
final class ReleaseClaims {
  private final ReleaseScope scope;
  private final ChartView own;
  private final Collection<ChartView> charts;

  ReleaseClaims(ReleaseScope scope, ChartView own, Collection<ChartView> charts) {
    this.scope = scope;
    this.own = own;
    this.charts = charts;
  }

  /** The release that the own chart installs or upgrades. */
  Place place() {
    return placeOf(own);
  }

  boolean isWanted(Place place) {
    return wanted().map(this::placeOf).anyMatch(place::equals);
  }

  /** An older chart that wants the same release. */
  Optional<ChartView> findRival() {
    return wanted()
        .filter(other -> other.age().compareTo(own.age()) < 0 && placeOf(other).equals(place()))
        .findFirst();
  }

  /** The release that a predecessor passes to the own chart. */
  Optional<Place> findInheritance() {
    return findInheritance(own);
  }

  /**
   * With several predecessors or successors, a guess could give one instance the values of another.
   */
  private Optional<Place> findInheritance(ChartView chart) {
    if (!chart.anyName() || !isNew(chart) || isContested(chart)) {
      return Optional.empty();
    }
    List<Place> abandoned =
        charts.stream().flatMap(other -> findAbandoned(other, chart).stream()).distinct().toList();
    return abandoned.size() == 1 ? Optional.of(abandoned.get(0)) : Optional.empty();
  }

  /**
   * A successor that has yet to inherit the own release, or to fetch the chart for a release of
   * another name.
   */
  Optional<ChartView> findPendingSuccessor(boolean uninstalls) {
    return wanted()
        .filter(other -> isNew(other) && findAbandoned(own, other).isPresent())
        .filter(
            other -> findInheritance(other).isPresent() || (uninstalls && !hasReachedHelm(other)))
        .findFirst();
  }

  /** Empty if the name of the own release is settled. */
  Optional<HelmWork.Search> findSearch() {
    if (!own.anyName() || findAdopted(own).isPresent() || place().equals(scope.memory().deployed)) {
      return Optional.empty();
    }
    Stream<Place> deployed =
        scope.snapshot().all(HelmReleaseProxy.class).stream()
            .map(ChartView::nameIn)
            .filter(name -> !name.equals(own.name()))
            .flatMap(name -> memoryOf(name).findDeployed().stream());
    return Optional.of(
        new HelmWork.Search(
            Stream.concat(deployed, wanted().map(this::placeOf))
                .filter(place -> place.namespace().equals(own.place().namespace()))
                .distinct()
                .toList(),
            isContested(own)));
  }

  /**
   * The release of a deleted or deselected chart, if it has the successor's chart and namespace.
   */
  private Optional<Place> findAbandoned(ChartView former, ChartView successor) {
    return findProxy(former.name())
        .filter(proxy -> !former.isWanted() && !former.paused())
        .filter(
            proxy ->
                HelmChartProxy.baseName(proxy.getSpec().chartName).equals(successor.chartName()))
        .flatMap(proxy -> memoryOf(former.name()).findDeployed().or(() -> findAdopted(former)))
        .filter(
            place -> place.namespace().equals(successor.place().namespace()) && !isWanted(place));
  }

  private boolean isContested(ChartView chart) {
    return wanted()
        .anyMatch(
            other ->
                !other.name().equals(chart.name())
                    && other.chartName().equals(chart.chartName())
                    && other.place().namespace().equals(chart.place().namespace())
                    && isNew(other));
  }

  private boolean isNew(ChartView chart) {
    return memoryOf(chart.name()).findDeployed().isEmpty() && findAdopted(chart).isEmpty();
  }

  /** Helm rejects a new release while the old one owns the same objects. */
  private boolean hasReachedHelm(ChartView chart) {
    Retry retry = memoryOf(chart.name()).retry;
    return retry != null && retry.reason().equals(AddonReason.HelmInstallOrUpgradeFailed.name());
  }

  private Place placeOf(ChartView chart) {
    return findAdopted(chart).orElse(chart.place());
  }

  private Optional<Place> findAdopted(ChartView chart) {
    ReleaseMemory memory = memoryOf(chart.name());
    return Optional.ofNullable(memory.adopted)
        .filter(
            adopted ->
                adopted.place().equals(memory.deployed)
                    || adopted.chartName().equals(chart.chartName()))
        .map(ReleaseMemory.Adopted::place)
        .filter(place -> chart.anyName() && place.namespace().equals(chart.place().namespace()));
  }

  private Stream<ChartView> wanted() {
    return charts.stream().filter(ChartView::isWanted);
  }

  private ReleaseMemory memoryOf(String chart) {
    return chart.equals(own.name())
        ? scope.memory()
        : findProxy(chart)
            .flatMap(proxy -> scope.snapshot().memory(proxy, ReleaseMemory.class))
            .orElseGet(ReleaseMemory::new);
  }

  private Optional<HelmReleaseProxy> findProxy(String chart) {
    return scope
        .snapshot()
        .named(HelmReleaseProxy.class, ReleasePlanner.nameOf(chart, scope.snapshot().cluster()));
  }
}
