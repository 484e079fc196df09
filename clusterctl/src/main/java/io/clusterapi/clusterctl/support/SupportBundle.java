package io.clusterapi.clusterctl.support;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.clusterctl.DraftFile;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.TextTable;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Owner;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClass;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gathers one bundle. What it cannot read, it lists in the summary. */
public final class SupportBundle {
  private static final long MOST_BYTES = 256 << 20;
  private static final int MOST_WARNINGS = 2_000;

  private static final List<String> FILES =
      """

      Files
        services.yaml      each service's version, feature level, health and backlog
        settings.yaml      the capi.* settings that are set; the others have their defaults
                           (a key from the environment has dots in place of its dashes)
        consumer-lag.yaml  records that wait in Kafka, by consumer group and topic
        failed-calls.yaml  failed cloud calls with their request IDs, since a service's keptSince
        operations.yaml    calls to clouds and other external systems that are in progress
        warnings.txt       Events of the type Warning
        pods.txt, logs/    in a bundle of a whole management plane on Kubernetes: its Pods and logs
        units.txt, logs/   the same on the server of an installation: its systemd units, and those logs
        clusters/          for each cluster: describe.txt, objects.yaml and its history
      The bundle hides secrets, and free text in specs. It shows names, IDs and addresses.\
      """
          .lines()
          .toList();

  private final ApiClient api;
  private final Scope scope;
  private final int mostClusters;
  private final Instant now;
  private final Gaps gaps = new Gaps();
  private final Summary summary = new Summary();

  /**
   * @param mostClusters how many clusters get a folder
   */
  public SupportBundle(ApiClient api, Scope scope, int mostClusters, Instant now) {
    this.api = api;
    this.scope = scope;
    this.mostClusters = mostClusters;
    this.now = now;
  }

  /** The whole plane, or the context's namespace if the user may not read the plane. */
  public static Scope findWidestScope(ApiClient api) {
    return findRefusal(api, Scope.PLANE).filter(refusal -> refusal.code() == 403).isPresent()
        ? new Scope(api.namespace(), "")
        : Scope.PLANE;
  }

  /** The refusal of a user who may read nothing of a scope. An outage is no refusal. */
  private static Optional<ApiFailure> findRefusal(ApiClient api, Scope scope) {
    String path =
        "/apis/%s/%sclusters%s"
            .formatted(
                Kinds.of(Cluster.class).apiVersion(),
                ObjectReader.inNamespace(scope.namespace()),
                scope.cluster().isEmpty()
                    ? "?limit=1"
                    // The gateway would hold this read while cluster-svc is down.
                    : "/" + ObjectReader.encode(scope.cluster()) + "?timeout=1s");
    try {
      api.read(path, "read " + scope);
      return Optional.empty();
    } catch (Failure failure) {
      return failure instanceof ApiFailure refusal
              && (refusal.code() == 401 || refusal.code() == 403)
          ? Optional.of(refusal)
          : Optional.empty();
    }
  }

  /**
   * Writes a new file.
   *
   * @param noCluster the failure if neither the cluster nor its history exists
   * @return the lines of the summary, without the list of files
   */
  public List<String> write(Path file, String clusterctlVersion, Supplier<Failure> noCluster) {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw exists(file);
    }
    Optional<ApiFailure> refusal = findRefusal(api, scope);
    if (refusal.isPresent()) {
      throw refusal.get();
    }
    try (DraftFile draft = new DraftFile(file)) {
      try (BundleArchive archive =
          new BundleArchive(Files.newOutputStream(draft.path()), scope.bundleName(now))) {
        summary.addLine("Support bundle of " + scope);
        summary.addLine(
            "Gathered at %s by clusterctl %s."
                .formatted(now.truncatedTo(ChronoUnit.SECONDS), clusterctlVersion));
        gather(archive, noCluster);
        summary.addSection("Not gathered", gaps.lines(), "not-gathered.txt");
        archive.addLines(gaps.lines(), "not-gathered.txt");
        archive.addLines(
            Stream.concat(summary.lines().stream(), FILES.stream()).toList(), "SUMMARY.txt");
      }
      draft.publish();
    } catch (IOException e) {
      throw Files.exists(file, LinkOption.NOFOLLOW_LINKS) ? exists(file) : unwritable(file, e);
    } catch (UncheckedIOException e) {
      throw unwritable(file, e.getCause());
    }
    return summary.lines();
  }

  private void gather(BundleArchive archive, Supplier<Failure> noCluster) {
    if (scope.equals(Scope.PLANE)) {
      new JournalFiles(gaps, archive).gather(api.server());
    }
    String version;
    try {
      version = api.serverVersion();
    } catch (Failure failure) {
      summary.addSection(
          "Services", List.of("The gateway does not respond. " + failure.getMessage()), "");
      gaps.add(
          "Everything else",
          "this information can only be read through the gateway, which does not respond");
      return;
    }
    PlaneReport plane = PlaneReport.read(api, scope, gaps);
    summary.addLine("The management plane runs " + plane.describeVersions().orElse(version) + ".");
    summary.addSection("Services", plane.findings(), "services.yaml");
    plane.addTo(archive);
    // The logs tell of all tenants.
    if (scope.equals(Scope.PLANE)) {
      summary.addSection("Pods", new PodFiles(api, gaps, archive).gather(), "pods.txt");
    }

    ObjectReader reader = new ObjectReader(api, gaps, plane);
    ClusterFiles files = new ClusterFiles(api, reader, gaps, archive, now);
    Predicate<String> concerns = _ -> true;
    if (scope.cluster().isEmpty()) {
      gatherFleet(archive, reader, plane, files);
    } else {
      ClusterFiles.Result cluster = files.gather(scope);
      if (!cluster.exists()) {
        throw noCluster.get();
      }
      summary.addCluster(cluster);
      concerns = cluster.uids()::contains;
    }
    summary.addFailures(plane);
    addWarnings(archive, concerns);
  }

  private void gatherFleet(
      BundleArchive archive, ObjectReader reader, PlaneReport plane, ClusterFiles files) {
    Set<Scope> failing =
        Stream.concat(plane.failedCalls().stream(), plane.failingOperations().stream())
            .map(item -> new Scope(item.path("namespace").asText(), item.path("cluster").asText()))
            .collect(Collectors.toSet());
    FleetList fleet = new FleetList(failing);
    reader.list(Kinds.of(Cluster.class), scope.namespace(), "", fleet::add);
    if (fleet.isFull()) {
      gaps.add(
          "Some Clusters",
          "the list is limited to " + fleet.size() + " clusters; specify a namespace with -n");
    }
    archive.addLines(fleet.lines(), "clusters.txt");
    addSharedObjects(archive, reader);
    summary.addLine("");
    summary.addLine(fleet.describe());
    int gathered = 0;
    for (Scope cluster : fleet.choose(mostClusters)) {
      if (archive.bytes() > MOST_BYTES) {
        break;
      }
      summary.addCluster(files.gather(cluster));
      gathered++;
    }
    if (gathered < fleet.size()) {
      gaps.add(
          "Objects and history of %d more clusters".formatted(fleet.size() - gathered),
          gathered < mostClusters
              ? "the bundle has reached its size limit; specify one cluster"
              : "specify one cluster, or raise --max-clusters");
    }
  }

  private void addSharedObjects(BundleArchive archive, ObjectReader reader) {
    ObjectSet shared = new ObjectSet(reader, gaps, scope.toString());
    for (Kind kind : Kinds.all()) {
      boolean wanted =
          kind.namespaced()
              ? ClusterFiles.isShared(kind) || kind.type() == ClusterClass.class
              : scope.namespace().isEmpty() && !kind.ofKubernetes();
      if (wanted && kind.owner() != Owner.GATEWAY) {
        shared.addAll(kind, scope.namespace(), "");
      }
    }
    archive.addYaml(shared.redacted(), "shared-objects.yaml");
    summary.addSection(
        "Shared objects", ClusterFiles.findProblems(shared.whole()), "shared-objects.yaml");
  }

  private void addWarnings(BundleArchive archive, Predicate<String> concerns) {
    String path =
        "/api/v1/"
            + ObjectReader.inNamespace(scope.namespace())
            + "events?fieldSelector=type%3DWarning";
    List<JsonNode> events =
        gaps.read("Warnings", () -> api.read(path, "list Events")).stream()
            .flatMap(list -> list.path("items").valueStream())
            .filter(event -> concerns.test(event.at("/involvedObject/uid").asText()))
            .toList();
    if (events.size() > MOST_WARNINGS) {
      gaps.add("Older warnings", "a bundle includes only the newest " + MOST_WARNINGS);
    }
    TextTable table =
        new TextTable("LAST SEEN", "COUNT", "NAMESPACE", "OBJECT", "REASON", "MESSAGE");
    for (JsonNode event : events.subList(0, Math.min(events.size(), MOST_WARNINGS))) {
      JsonNode object = event.path("involvedObject");
      table.add(
          event.path("lastTimestamp").asText(),
          event.path("count").asText(),
          object.path("namespace").asText(),
          object.path("kind").asText() + "/" + object.path("name").asText(),
          event.path("reason").asText(),
          event.path("message").asText());
    }
    archive.addLines(table.lines(), "warnings.txt");
  }

  private static Failure exists(Path file) {
    return new Failure(
        file + " already exists.",
        "Remove the existing file, or specify another file with --output.");
  }

  private static Failure unwritable(Path file, IOException cause) {
    String why =
        cause instanceof FileSystemException refused
            ? Objects.toString(refused.getReason(), "the directory is not writable")
            : cause.getMessage();
    return new Failure(
        "%s cannot be written: %s.".formatted(file, why),
        "Specify a file with --output, in a writable directory with enough free space.");
  }
}
