package io.clusterapi.clusterctl.support;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.history.HistoryClient;
import io.clusterapi.clusterctl.history.Timeline;
import io.clusterapi.clusterctl.tree.ClusterObjects;
import io.clusterapi.clusterctl.tree.ClusterTree;
import io.clusterapi.clusterctl.tree.Safeguards;
import io.clusterapi.clusterctl.tree.TreeOptions;
import io.clusterapi.clusterctl.waiting.WaitText;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.OperationKinds;
import io.clusterapi.model.Owner;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.waiting.WaitSource;
import io.clusterapi.waiting.Waits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Gathers the folder of one cluster: its objects, their tree and its history. */
final class ClusterFiles {
  private static final int HISTORY_ENTRIES = 500;
  private static final Set<String> SHARED =
      Set.of("ClusterResourceSet", "HelmChartProxy", "MachineDrainRule", "InClusterIPPool");

  private final ApiClient api;
  private final ObjectReader reader;
  private final Gaps gaps;
  private final BundleArchive archive;
  private final Instant now;

  /**
   * @param exists whether anything was found, be it only the history of a deleted cluster
   * @param answer what the cluster waits for
   * @param problems further sentences, each about one object
   * @param uids of the objects that the cluster has or had
   */
  record Result(
      Scope cluster,
      boolean exists,
      List<String> answer,
      List<String> problems,
      Set<String> uids) {}

  ClusterFiles(ApiClient api, ObjectReader reader, Gaps gaps, BundleArchive archive, Instant now) {
    this.api = api;
    this.reader = reader;
    this.gaps = gaps;
    this.archive = archive;
    this.now = now;
  }

  /** Whether the objects of this kind serve all clusters of their namespace. */
  static boolean isShared(Kind kind) {
    return SHARED.contains(kind.kind()) || OperationKinds.isShared(kind.kind());
  }

  Result gather(Scope scope) {
    List<String> answer = new ArrayList<>();
    ObjectSet objects = new ObjectSet(reader, gaps, scope.toString());
    Optional<ObjectNode> cluster =
        reader.get(
            Kinds.of(Cluster.class),
            scope.namespace(),
            scope.cluster(),
            () -> answer.add("The Cluster does not exist any more. Its history shows why."));
    boolean gone = !answer.isEmpty();
    cluster.ifPresent(objects::add);
    for (Kind kind : Kinds.all()) {
      if (mayBelongTo(kind, cluster)) {
        objects.addAll(
            kind,
            scope.namespace(),
            isShared(kind) ? "" : ClusterObjects.selector(scope.cluster()));
      }
    }
    objects.addReferenced();
    archive.addYaml(objects.redacted(), path(scope, "objects.yaml"));
    Set<String> uids = new HashSet<>();
    objects.whole().forEach(object -> uids.add(object.at("/metadata/uid").asText()));
    boolean hasHistory = addHistory(scope, uids);
    ClusterObjects.among(objects.whole()).ifPresent(found -> answer.addAll(describe(scope, found)));
    if (answer.isEmpty()) {
      answer.add(
          "The Cluster could not be read, so this bundle cannot show what the Cluster is waiting for.");
    }
    List<String> problems = new ArrayList<>(objects.missing());
    problems.addAll(findProblems(objects.whole()));
    return new Result(scope, !gone || hasHistory, answer, problems, uids);
  }

  /** Without the Cluster, every provider may have objects of it. */
  private static boolean mayBelongTo(Kind kind, Optional<ObjectNode> cluster) {
    if (!kind.namespaced()
        || kind.ofKubernetes()
        || kind.owner() == Owner.GATEWAY
        || kind.type() == Cluster.class
        || kind.kind().endsWith("Template")) {
      return false;
    }
    String infrastructure =
        cluster.map(one -> one.at("/spec/infrastructureRef/kind").asText()).orElse("");
    return ProviderCatalog.of(kind.owner()).isEmpty()
        || Kinds.find(Groups.INFRASTRUCTURE, infrastructure)
            .map(own -> own.owner() == kind.owner())
            .orElse(true);
  }

  private List<String> describe(Scope scope, ClusterObjects objects) {
    List<String> safeguards = Safeguards.ofPast(objects).lines(now);
    TreeOptions options =
        TreeOptions.DEFAULT
            .withShowConditions("all!")
            .withShowMachineSets(true)
            .withShowTemplates(true);
    List<String> lines = new ArrayList<>(ClusterTree.render(objects, options, now));
    lines.addAll(safeguards);
    archive.addLines(lines, path(scope, "describe.txt"));
    List<String> answer = new ArrayList<>();
    answer.add(objects.available() ? "It is available." : "It is not available.");
    WaitSource source = reader.asWaitSource(objects.referenced());
    gaps.read("What " + scope + " is waiting for", () -> Waits.find(objects.cluster(), source, now))
        .ifPresent(wait -> answer.addAll(WaitText.of(wait)));
    safeguards.stream().filter(line -> !line.isEmpty()).forEach(answer::add);
    return answer;
  }

  /** Faults that a cluster's own conditions do not repeat. */
  static List<String> findProblems(List<ObjectNode> objects) {
    List<String> problems = new ArrayList<>();
    for (ObjectNode object : objects) {
      if (object.path("kind").asText().equals("UpgradeCheck")) {
        // The lines about the pre-flight have its findings.
        continue;
      }
      boolean operation = object.path("apiVersion").asText().startsWith(Groups.OPERATIONS + "/");
      for (JsonNode condition : object.at("/status/conditions")) {
        String state = condition.path("type").asText() + "=" + condition.path("status").asText();
        if (state.equals(operation ? "Ready=False" : "Deleting=True")) {
          problems.add(
              "%s %s: %s: %s"
                  .formatted(
                      object.path("kind").asText(),
                      object.at("/metadata/name").asText(),
                      condition.path("reason").asText(),
                      condition.path("message").asText()));
        }
      }
    }
    return problems;
  }

  /** The changes of statuses would soon push the acts out, so each level has a file. */
  private boolean addHistory(Scope scope, Set<String> uids) {
    return reader.answers(Owner.CLUSTER, "The history")
        && addTimeline(scope, "act", "history.txt", uids)
        && addTimeline(scope, "status", "history-of-statuses.txt", uids);
  }

  private boolean addTimeline(Scope scope, String level, String file, Set<String> uids) {
    HistoryClient client = new HistoryClient(api, scope.namespace(), scope.cluster());
    Optional<ObjectNode> timeline =
        gaps.read(
            "The history of " + scope, () -> client.readTimeline("", level, "", HISTORY_ENTRIES));
    timeline.ifPresent(found -> {
      found.path("entries").forEach(entry -> uids.add(entry.at("/object/uid").asText()));
      String more =
          "clusterctl describe cluster %s -n %s --history --level %s --limit 2000"
              .formatted(scope.cluster(), scope.namespace(), level);
      if (found.path("metadata").has("continue")) {
        gaps.add(
            "Earlier entries of " + file + " of " + scope,
            "a bundle includes only the newest " + HISTORY_ENTRIES);
      }
      archive.addLines(Timeline.render(found, level.equals("status"), more), path(scope, file));
    });
    return timeline.isPresent();
  }

  private static String[] path(Scope scope, String file) {
    return new String[] {"clusters", scope.namespace(), scope.cluster(), file};
  }
}
