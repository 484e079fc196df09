package io.clusterapi.safety;

import static io.clusterapi.safety.ClusterJudge.formatSpan;

import io.clusterapi.model.core.ClusterFreshness;
import io.clusterapi.model.pinned.EndOfLifeDates;
import io.clusterapi.safety.OutdatedReport.Cell;
import io.clusterapi.safety.OutdatedReport.Check;
import io.clusterapi.safety.OutdatedReport.Finding;
import io.clusterapi.safety.OutdatedReport.Row;
import io.clusterapi.safety.OutdatedReport.Urgency;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares each Cluster's {@code status.freshness} with the clock. The alerts use these limits. */
final class OutdatedJudge {
  /** Kubernetes' maintenance mode lasts about this long. */
  private static final Duration NEAR_END_OF_LIFE = Duration.ofDays(60);

  private static final Duration OLD = Duration.ofDays(90);
  private static final String IMAGE_MISSING = "ImageMissing";
  private static final Cell UNKNOWN = new Cell(Urgency.Unknown, "unknown", null, null);

  private final Instant now;
  private final Map<String, Finding> findings = new LinkedHashMap<>();

  private OutdatedJudge(Instant now) {
    this.now = now;
  }

  static OutdatedReport judge(Stream<ClusterFacts> clusters, Instant now) {
    OutdatedJudge judge = new OutdatedJudge(now);
    List<Row> rows = new ArrayList<>();
    clusters
        .filter(cluster -> !cluster.deleting)
        .sorted(
            Comparator.<ClusterFacts, String>comparing(cluster -> cluster.namespace)
                .thenComparing(cluster -> cluster.name))
        .forEachOrdered(cluster -> rows.add(judge.judge(cluster)));
    // A missing image comes first, because it can turn one failed Machine into an outage.
    rows.sort(
        Comparator.<Row, Boolean>comparing(
                row -> row.checks().get(Check.image).urgency() != Urgency.Urgent)
            .thenComparing(Row::urgency));
    List<Finding> findings = new ArrayList<>(judge.findings.values());
    findings.sort(
        Comparator.<Finding, Boolean>comparing(finding -> !finding.reason().equals(IMAGE_MISSING))
            .thenComparing(Finding::urgency));
    return new OutdatedReport(List.copyOf(rows), List.copyOf(findings));
  }

  private Row judge(ClusterFacts cluster) {
    if (cluster.freshness == null && cluster.initialized) {
      find(
          cluster,
          Urgency.Unknown,
          "NotReported",
          "The management plane has not yet reported the cluster's versions or the ages of its"
              + " Machines and images. If this persists, check the health of cluster-svc.",
          null);
    }
    ClusterFreshness facts =
        Optional.ofNullable(cluster.freshness).orElseGet(ClusterFreshness::new);
    Map<Check, Cell> cells = new EnumMap<>(Check.class);
    cells.put(Check.image, checkImage(cluster, facts));
    cells.put(Check.endOfLife, checkVersion(cluster, facts));
    cells.put(
        Check.imageAge,
        checkAge(
            cluster,
            facts.oldestImage,
            "ImageOld",
            "A machine image in use is over %s old. Publish a newer image, and replace the Machines."));
    cells.put(
        Check.machineAge,
        checkAge(
            cluster,
            facts.oldestMachine,
            "MachineOld",
            "A Machine is over %s old. Set maxMachineAge in a RolloutPolicy to replace Machines"
                + " regularly."));
    Urgency worst =
        cells.values().stream().map(Cell::urgency).min(Comparator.naturalOrder()).orElseThrow();
    return new Row(cluster.namespace, cluster.name, worst, facts.version, cells);
  }

  private Cell checkImage(ClusterFacts cluster, ClusterFreshness facts) {
    if (Boolean.TRUE.equals(facts.imagesExist)) {
      return new Cell(Urgency.Current, "exists", null, null);
    }
    String why = facts.imageMessage == null ? "" : facts.imageMessage;
    if (facts.imagesExist == null) {
      if (!why.isEmpty()) {
        find(cluster, Urgency.Unknown, "ImageUnknown", why, null);
      }
      return UNKNOWN;
    }
    find(
        cluster,
        Urgency.Urgent,
        IMAGE_MISSING,
        "Scaling and repairs will fail. " + why,
        command("describe cluster", cluster));
    return new Cell(Urgency.Urgent, "missing", null, null);
  }

  private Cell checkVersion(ClusterFacts cluster, ClusterFreshness facts) {
    Optional<String> minor = Optional.ofNullable(facts.version).flatMap(EndOfLifeDates::findMinor);
    if (minor.isEmpty()) {
      return UNKNOWN;
    }
    String version = (facts.service == null ? "Kubernetes" : facts.service) + " v" + minor.get();
    if (facts.endOfLife == null) {
      String why =
          "The end of life of %s is not known. Add %s=DATE to the setting %s."
              .formatted(
                  version, EndOfLifeDates.key(facts.service, minor.get()), EndOfLifeDates.SETTING);
      find(cluster, Urgency.Unknown, "EndOfLifeUnknown", why, null);
      return UNKNOWN;
    }
    Instant end = Instant.parse(facts.endOfLife);
    Duration left = Duration.between(now, end);
    LocalDate day = LocalDate.ofInstant(end, ZoneOffset.UTC);
    String upgrade = command("upgrade cluster", cluster) + " --to VERSION";
    if (!now.isBefore(end)) {
      String why = "%s reached its end of life on %s.".formatted(version, day);
      find(cluster, Urgency.Urgent, "EndOfLifePassed", why, upgrade);
      return new Cell(Urgency.Urgent, formatSpan(left.negated()) + " ago", null, end);
    }
    boolean near = left.compareTo(NEAR_END_OF_LIFE) < 0;
    if (near) {
      String why = "%s reaches its end of life on %s.".formatted(version, day);
      find(cluster, Urgency.Due, "EndOfLifeNear", why, upgrade);
    }
    return new Cell(near ? Urgency.Due : Urgency.Current, "in " + formatSpan(left), null, end);
  }

  private Cell checkAge(
      ClusterFacts cluster, ClusterFreshness.Dated oldest, String reason, String message) {
    if (oldest == null || oldest.createdAt == null) {
      return UNKNOWN;
    }
    Instant created = Instant.parse(oldest.createdAt);
    Duration age = Duration.between(created, now);
    boolean old = age.compareTo(OLD) > 0;
    if (old) {
      find(cluster, Urgency.Due, reason, message.formatted(OLD.toDays() + " days"), null);
    }
    return new Cell(old ? Urgency.Due : Urgency.Current, formatSpan(age), oldest.name, created);
  }

  private void find(
      ClusterFacts cluster, Urgency urgency, String reason, String message, String next) {
    findings
        .computeIfAbsent(
            SafetyReport.Finding.oneLine(message),
            line -> new Finding(urgency, reason, line, next, new ArrayList<>()))
        .clusters()
        .add(cluster.namespace + "/" + cluster.name);
  }

  private static String command(String words, ClusterFacts cluster) {
    return "clusterctl %s %s -n %s".formatted(words, cluster.name, cluster.namespace);
  }
}
