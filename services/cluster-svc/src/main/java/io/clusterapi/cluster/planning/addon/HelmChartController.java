package io.clusterapi.cluster.planning.addon;

import io.clusterapi.cluster.planning.state.StoredJson;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.CollectionRequest;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.addons.HelmChartProxy;
import io.clusterapi.model.addons.HelmChartProxySpec;
import io.clusterapi.model.addons.HelmChartProxyStatus;
import io.clusterapi.model.addons.HelmReleaseProxySpec;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Resolves a chart's version once for all clusters, sums up its releases, and outlives them. */
public final class HelmChartController implements Controller<HelmChartProxy> {
  private static final String FINALIZER = "helmchartproxy.addons.cluster.x-k8s.io";
  private static final Pattern EXACT = Pattern.compile("v?\\d+\\.\\d+\\.\\d+([-+][\\w.+-]+)?");
  private static final int MOST_LISTED = 1000;

  /** Each Cluster makes its own release. A new chart must not pass for ready before they can. */
  private static final Duration ENROLMENT = Duration.ofSeconds(10);

  /** The summary shows a failure first, and then these reasons in their order. */
  private static final List<String> WAITS =
      List.of(
          AddonReason.PreparingToHelmInstall.name(),
          AddonReason.HelmReleasePending.name(),
          AddonReason.UninstallHeld.name(),
          AddonReason.RolloutHeld.name());

  @Override
  public Class<HelmChartProxy> type() {
    return HelmChartProxy.class;
  }

  @Override
  public boolean isAffectedBy(HelmChartProxy chart, Object change) {
    return change instanceof ChartReleases.Answer answer
        && answer.chart().equals(chart.getMetadata().getName());
  }

  /** Empty while a range is not resolved. */
  static Optional<String> findVersion(HelmChartProxy chart) {
    return Optional.ofNullable(chart.getSpec().version)
        .filter(EXACT.asMatchPredicate())
        .or(() ->
            Optional.ofNullable(chart.getStatus())
                .filter(status -> fingerprint(chart).equals(status.resolvedFor))
                .map(status -> status.resolvedVersion));
  }

  private static String fingerprint(HelmChartProxy chart) {
    HelmChartProxySpec spec = chart.getSpec();
    return ChildNames.suffix(
        16, spec.repoURL, spec.chartName, Objects.requireNonNullElse(spec.version, ""));
  }

  @Override
  public ResourcePlan<HelmChartProxy> plan(HelmChartProxy chart, ClusterSnapshot snapshot) {
    PlanningScope<HelmChartProxy, Retry> scope =
        new PlanningScope<>(chart, snapshot, Retry.class, null);
    if (chart.getStatus() == null) {
      chart.setStatus(new HelmChartProxyStatus());
    }
    scope.effect(
        new Effect.Observe(
            scope.uid(),
            CollectionRequest.WATCH,
            new ChartReleases(snapshot.namespace(), chart.getMetadata().getName())));
    if (!chart.isMarkedForDeletion()) {
      if (!chart.hasFinalizer(FINALIZER)) {
        chart
            .getMetadata()
            .setFinalizers(
                Stream.concat(chart.getFinalizers().stream(), Stream.of(FINALIZER)).toList());
      }
      if (!resolve(scope)) {
        return scope.build();
      }
    }
    snapshot
        .observation(ChartReleases.Answer.class, scope.uid())
        .map(ChartReleases.Answer::releases)
        .ifPresent(releases -> summarize(scope, releases));
    return scope.build();
  }

  /** Whether the version is known. */
  private static boolean resolve(PlanningScope<HelmChartProxy, Retry> scope) {
    HelmChartProxy chart = scope.object();
    String generation = chart.getMetadata().getGeneration().toString();
    Operation lookup = scope.operation(HelmWork.RESOLVE, generation);
    scope.operations().stream()
        .filter(other -> other.hasEnded() || !other.id().equals(lookup.id()))
        .forEach(Operation::forget);
    Optional<String> version =
        findVersion(chart)
            .or(() ->
                lookup
                    .state()
                    .flatMap(OperationState::result)
                    .map(result -> StoredJson.read(result, String.class)));
    if (version.isPresent()) {
      chart.getStatus().resolvedVersion = version.get();
      chart.getStatus().resolvedFor = fingerprint(chart);
      return true;
    }
    if (lookup.hasEnded()) {
      scope.remember(Retry.after(lookup, generation, scope.memory(), scope.now()));
    }
    Retry retry = scope.memory();
    boolean failed = retry != null && retry.inputs().equals(generation);
    Note act = new Note(AddonReason.PreparingToHelmInstall, "Resolving the chart's version");
    show(
        scope,
        false,
        failed ? retry.reason() : act.reason().name(),
        failed ? retry.message() : act.message());
    if (failed && scope.now().isBefore(retry.at())) {
      scope.wakeAt(retry.at());
    } else {
      lookup.begin(StoredJson.text(new HelmWork.Resolve(chart.getMetadata().getName())), act);
    }
    return false;
  }

  private static void summarize(
      PlanningScope<HelmChartProxy, Retry> scope, List<ChartReleases.Release> releases) {
    HelmChartProxy chart = scope.object();
    ObjectMeta own = chart.getMetadata();
    chart.getStatus().matchingClusters =
        releases.stream()
            .limit(MOST_LISTED)
            .map(release ->
                HelmReleaseProxySpec.ClusterName.of(own.getNamespace(), release.cluster()))
            .toList();
    List<ChartReleases.Release> current =
        releases.stream().filter(release -> release.generation() == own.getGeneration()).toList();
    List<ChartReleases.Release> open =
        current.stream()
            .filter(release -> !release.reason().equals(AddonReason.Ready.name()))
            .sorted(Comparator.comparing(release -> WAITS.indexOf(release.reason())))
            .toList();
    String count =
        "%d of %d releases are ready".formatted(current.size() - open.size(), releases.size());
    if (releases.isEmpty() && chart.isMarkedForDeletion()) {
      own.setFinalizers(
          chart.getFinalizers().stream().filter(name -> !name.equals(FINALIZER)).toList());
    } else if (releases.isEmpty()) {
      Instant enrolled = Instant.parse(own.getCreationTimestamp()).plus(ENROLMENT);
      boolean early = scope.now().isBefore(enrolled);
      if (early) {
        scope.wakeAt(enrolled);
      }
      show(scope, !early, AddonReason.NoClusters.name(), "No Cluster has a release of this chart");
    } else if (!open.isEmpty()) {
      show(
          scope,
          false,
          open.getFirst().reason(),
          "%s. Cluster %s: %s"
              .formatted(count, open.getFirst().cluster(), open.getFirst().message()));
    } else {
      boolean ready = current.size() == releases.size();
      show(
          scope,
          ready,
          (ready ? AddonReason.Ready : AddonReason.HelmReleaseProxySpecsUpdating).name(),
          count);
    }
  }

  private static void show(
      PlanningScope<HelmChartProxy, Retry> scope, boolean ready, String reason, String message) {
    HelmChartProxyStatus status = scope.object().getStatus();
    status.observedGeneration = scope.object().getMetadata().getGeneration();
    status.conditions =
        Conditions.setAll(
            status.conditions,
            List.of(
                Conditions.of("Ready", ready, reason, message),
                Conditions.of("HelmReleaseProxiesReady", ready, reason, message)),
            status.observedGeneration,
            scope.now());
  }
}
