package io.clusterapi.cluster.chart;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.cluster.planning.addon.AddonReason;
import io.clusterapi.cluster.planning.addon.HelmWork;
import io.clusterapi.cluster.planning.addon.HelmWork.Place;
import io.clusterapi.cluster.planning.addon.ReleasePlanner;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.addons.HelmChartProxy;
import io.clusterapi.model.addons.HelmReleaseProxy;
import io.clusterapi.model.conversion.Durations;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.rollout.UninstallGuard;
import io.clusterapi.workload.release.HelmRecords;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;

/**
 * The only caller of Helm. It decides by what Helm's record says would be lost: another chart
 * counts as an uninstall. A change may have waited for a process or a download, so the planner's
 * verdict is necessary but not sufficient, and the guard is asked again with the current objects.
 */
record GuardedHelm(
    HelmProcess helm,
    String kubeconfig,
    ChartInputs inputs,
    String cluster,
    HelmWork.Change change) {

  /** One admitted call. */
  interface Call {
    /** Returns Helm's complaint. */
    Optional<String> run(Properties options, Map<String, byte[]> files);
  }

  /**
   * Throws unless the call may proceed.
   *
   * @param archive the chart to deploy; empty for an uninstall
   */
  Call admit(String verb, Place place, HelmRecords records, Optional<byte[]> archive) {
    records
        .findCurrent()
        .ifPresent(current -> {
          if (archive.isEmpty()) {
            checkUninstall(place);
          } else {
            checkUpgrade(
                place,
                records,
                records.readChartName(current),
                ChartArchive.findName(archive.get()).orElse(inputs.chartName()));
          }
        });
    return (options, files) -> run(verb, place, options, files);
  }

  private void checkUninstall(Place place) {
    HelmChartProxy chart = read(HelmChartProxy.class, inputs.name());
    if (!change.obsolete().contains(place)
        || (change.render() == null ? isWanted(chart) : !inputs.hasSpecOf(chart))
        || findHold(chart).isPresent()) {
      throw outdated();
    }
  }

  private void checkUpgrade(Place place, HelmRecords records, String deployed, String next) {
    Optional<HelmChartProxy> predecessor =
        Optional.ofNullable(change.verdict().predecessor())
            .map(name -> read(HelmChartProxy.class, name));
    if (predecessor.filter(this::isWanted).filter(former -> declares(former, place)).isPresent()) {
      throw outdated();
    }
    if (deployed.equals(next)) {
      return;
    }
    HelmChartProxy own = read(HelmChartProxy.class, inputs.name());
    HelmChartProxy owner = predecessor.orElse(own);
    HelmReleaseProxy release = readRelease(owner);
    boolean managed =
        predecessor.isPresent()
            || place.equals(change.deployed())
            || records.isFailedInstallOf(inputs.name());
    Optional<String> hold =
        managed || UninstallGuard.isAllowed(release.getMetadata())
            ? findHold(owner)
            : Optional.of("no HelmChartProxy manages it");
    if (hold.isPresent()) {
      throw ChartFailure.of(
          AddonReason.UninstallHeld,
          ("HelmChartProxy %s would replace chart %s with chart %s, but release %s stays installed"
                  + " because %s. Revert the change, or annotate HelmReleaseProxy %s with %s=true to"
                  + " uninstall the release")
              .formatted(
                  inputs.name(),
                  deployed,
                  next,
                  place,
                  hold.get(),
                  release.getMetadata().getName(),
                  Protection.ALLOW_DELETION));
    }
    if (!change.verdict().mayReplace() || !inputs.hasSpecOf(own) || !isWanted(own)) {
      throw outdated();
    }
  }

  private static boolean declares(HelmChartProxy chart, Place place) {
    return chart.getSpec().namespace.equals(place.namespace())
        && (chart.acceptsAnyReleaseName() || chart.releaseName().equals(place.name()));
  }

  private Optional<String> findHold(HelmChartProxy owner) {
    return UninstallGuard.findHold(
        read(Cluster.class, cluster).getMetadata(),
        UninstallGuard.keepsReleases(owner),
        readRelease(owner).getMetadata());
  }

  private boolean isWanted(HelmChartProxy chart) {
    return !chart.isMarkedForDeletion()
        && LabelSelectors.matches(
            chart.getSpec().clusterSelector,
            Objects.requireNonNullElse(
                read(Cluster.class, cluster).getMetadata().getLabels(), Map.of()));
  }

  private HelmReleaseProxy readRelease(HelmChartProxy chart) {
    return read(
        HelmReleaseProxy.class, ReleasePlanner.nameOf(chart.getMetadata().getName(), cluster));
  }

  /** A missing object permits nothing. */
  private <T extends HasMetadata> T read(Class<T> type, String name) {
    return Mapper.fromTree(
        inputs.objects().find(Kinds.of(type), name).orElseThrow(GuardedHelm::outdated), type);
  }

  private static OperationFailure outdated() {
    return ChartFailure.of(
        AddonReason.HelmReleasePending,
        "The change to the Helm release was not applied and will be planned again, because it"
            + " may no longer be needed or permitted");
  }

  private Optional<String> run(
      String verb, Place place, Properties call, Map<String, byte[]> files) {
    int seconds = Durations.parse(inputs.options().path("timeout").asText()).orElseThrow();
    call.putAll(
        Map.of(
            "verb",
            verb,
            "name",
            place.name(),
            "namespace",
            place.namespace(),
            "seconds",
            Integer.toString(seconds)));
    files.put(HelmMain.KUBECONFIG, kubeconfig.getBytes(UTF_8));
    return helm.run(call, files, Duration.ofSeconds(seconds));
  }
}
