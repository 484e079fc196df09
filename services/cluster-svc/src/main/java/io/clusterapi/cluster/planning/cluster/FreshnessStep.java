package io.clusterapi.cluster.planning.cluster;

import io.clusterapi.cluster.planning.preflight.Versions;
import io.clusterapi.cluster.planning.state.ClusterSummary;
import io.clusterapi.events.ControlPlaneObserved;
import io.clusterapi.events.InfraClusterObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.ManagedService;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterFreshness;
import io.clusterapi.model.core.ClusterFreshness.Dated;
import io.clusterapi.model.pinned.EndOfLifeDates;
import io.clusterapi.rollout.ImageReport;
import io.clusterapi.rollout.ImageReport.Image;
import io.clusterapi.rollout.ImageReport.Lookup;
import io.clusterapi.rollout.ImageReport.Presence;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Collects a Cluster's {@code status.freshness} from the reports of other services. It has only
 * dates, so the passage of time causes no plan and no write.
 */
public final class FreshnessStep {
  /** Name of the watch request for the metrics. */
  public static final String METRICS = "freshness";

  private final EndOfLifeDates dates;

  public FreshnessStep(EndOfLifeDates dates) {
    this.dates = dates;
  }

  void plan(
      Cluster cluster,
      ClusterSummary summary,
      boolean paused,
      ClusterSnapshot snapshot,
      ResourcePlan.Builder<Cluster> plan) {
    cluster.getStatus().freshness = null;
    if (cluster.isMarkedForDeletion()) {
      return;
    }
    ClusterFreshness freshness = new ClusterFreshness();
    addVersion(freshness, cluster, summary);
    freshness.oldestMachine = findOldestMachine(summary).orElse(null);
    List<Lookup> lookups = listLookups(summary);
    freshness.oldestImage = findOldestImage(lookups, freshness.oldestMachine).orElse(null);
    addPresence(freshness, lookups);
    if (paused && Boolean.TRUE.equals(freshness.imagesExist)) {
      freshness.imagesExist = null;
      freshness.imageMessage = "Images are not checked while the cluster is paused.";
    }
    if (freshness.version == null
        && freshness.oldestMachine == null
        && freshness.imagesExist == null
        && freshness.imageMessage == null) {
      return;
    }
    plan.effect(new Effect.Observe(cluster.getMetadata().getUid(), METRICS, freshness));
    cluster.getStatus().freshness = freshness;
  }

  private void addVersion(ClusterFreshness freshness, Cluster cluster, ClusterSummary summary) {
    Optional<String> lowest =
        Stream.concat(
                summary.controlPlane().stream().map(plane -> plane.getVersion()),
                summary.workers().stream().flatMap(all -> all.getVersions().keySet().stream()))
            .filter(Versions::isKnown)
            .min(Versions.ORDER.thenComparing(Comparator.naturalOrder()));
    if (lowest.isEmpty()) {
      return;
    }
    freshness.version = lowest.get();
    var plane = cluster.getSpec().controlPlaneRef;
    if (plane != null && plane.kind.endsWith("ManagedControlPlane")) {
      freshness.service =
          ManagedService.of(plane.kind).map(ManagedService::name).orElse(plane.kind);
    }
    freshness.endOfLife =
        dates
            .find(freshness.service, freshness.version)
            .map(day -> day.atStartOfDay().toInstant(ZoneOffset.UTC).toString())
            .orElse(null);
  }

  private static Optional<Dated> findOldestMachine(ClusterSummary summary) {
    return summary
        .workers()
        .map(all -> all.getMeta().getAnnotations().get(ClusterFreshness.OLDEST_MACHINE))
        .map(text -> text.split(" ", 2))
        .filter(words -> words.length == 2)
        .map(words -> Dated.of(words[1], words[0]));
  }

  private static List<Lookup> listLookups(ClusterSummary summary) {
    return Stream.concat(
            summary.infrastructure().stream().map(InfraClusterObserved::getMeta),
            summary.controlPlane().stream().map(ControlPlaneObserved::getMeta))
        .flatMap(meta -> ImageReport.of(meta.getAnnotations()).stream())
        .flatMap(report -> report.lookups().stream())
        .toList();
  }

  /** A Machine that is older than all known images has booted an unknown one. */
  private static Optional<Dated> findOldestImage(List<Lookup> lookups, Dated oldestMachine) {
    List<Image> used =
        lookups.stream().flatMap(lookup -> lookup.images().stream()).filter(Image::inUse).toList();
    if (used.stream().anyMatch(image -> image.created() == null)) {
      return Optional.empty();
    }
    return used.stream()
        .min(Comparator.comparing(Image::created))
        .map(image ->
            Dated.of(image.name(), image.created().truncatedTo(ChronoUnit.SECONDS).toString()))
        .filter(image ->
            oldestMachine == null
                || !Instant.parse(image.createdAt).isAfter(Instant.parse(oldestMachine.createdAt)));
  }

  private static void addPresence(ClusterFreshness freshness, List<Lookup> lookups) {
    Optional<Lookup> missing = findFirst(lookups, Presence.Missing);
    Optional<Lookup> problem = missing.or(() -> findFirst(lookups, Presence.Unknown));
    freshness.imageMessage = problem.map(FreshnessStep::describe).orElse(null);
    if (missing.isPresent() || (problem.isEmpty() && !lookups.isEmpty())) {
      freshness.imagesExist = missing.isEmpty();
    }
  }

  private static Optional<Lookup> findFirst(List<Lookup> lookups, Presence repair) {
    return lookups.stream().filter(lookup -> lookup.repair() == repair).findFirst();
  }

  private static String describe(Lookup lookup) {
    if (lookup.message() == null) {
      return null;
    }
    String sentence = lookup.message().endsWith(".") ? lookup.message() : lookup.message() + ".";
    return lookup.usedBy().isEmpty()
        ? sentence
        : "%s This affects %s.".formatted(sentence, String.join(", ", lookup.usedBy()));
  }
}
