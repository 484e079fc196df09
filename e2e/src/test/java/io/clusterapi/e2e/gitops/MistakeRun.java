package io.clusterapi.e2e.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.gitops.MistakeCase.Moment;
import io.clusterapi.e2e.stack.EndpointAddresses;
import io.clusterapi.e2e.stack.RawApi;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.e2e.stack.WorkloadCluster;
import io.clusterapi.local.cluster.Recipe;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.operations.Protection;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plays one case on a management plane without other clusters, and leaves that plane empty. */
final class MistakeRun {
  private static final Duration CONVERGES_WITHIN = Duration.ofMinutes(4);
  private static final Duration USUAL_STEP = Duration.ofSeconds(6);

  /** History, and the window that only some cases have. */
  private static final Set<String> UNCOUNTED = Set.of("Event", "UpgradeCheck", "MaintenanceWindow");

  private final Stack stack;
  private final Judge judge;
  private final MistakeCase plan;
  private final FlavorFiles files;
  private final FluxSync flux;
  private final TestCluster cluster;
  private final Neighbor neighbor;
  private final FluxSync neighborFlux;

  private interface Check {
    List<String> findProblems() throws Exception;
  }

  MistakeRun(Stack stack, Judge judge, MistakeCase plan) {
    this.stack = stack;
    this.judge = judge;
    this.plan = plan;
    this.files = plan.files();
    this.flux = new FluxSync(stack.http());
    this.cluster = new TestCluster(stack, files.name(), files.name());
    this.neighbor = new Neighbor(files, EndpointAddresses.next());
    this.neighborFlux = new FluxSync(stack.http());
  }

  /**
   * @param references for each flavor, with and without a window or a neighbor, the inventory of a
   *     cluster that saw no mistake; a missing one is added
   */
  void play(Map<String, Map<String, Long>> references) throws Exception {
    // Under a window, a pool keeps its rendered spec in a further Secret.
    String flavor =
        List.of(files.provider(), files.flavor(), plan.moment() == Moment.HOLD, plan.shared())
            .toString();
    if (plan.moment() != Moment.CREATION || !references.containsKey(flavor)) {
      converge("the creation", commit(Recipe.KUBERNETES, true), false);
      if (plan.shared()) {
        runNeighbor(0);
      }
      references.computeIfAbsent(flavor, _ -> takeInventory());
      if (plan.moment() == Moment.CREATION) {
        pruneAll();
      }
    }
    if (plan.moment() == Moment.CREATION) {
      errAtCreation();
    } else {
      errOnALiveCluster();
    }
    await(
        "the comparison with a cluster without the mistake",
        () -> compareWith(references.get(flavor)));
    assertThat(readKubelets())
        .containsOnly(plan.moment() == Moment.HOLD ? FlavorFiles.UPGRADE : Recipe.KUBERNETES);
    pruneAll();
  }

  private void errAtCreation() throws Exception {
    flux.reconcile(
        plan.mistake().commit().isEmpty() ? plan.rightCommit() : plan.mistake().commit());
    protect(plan.protection());
    commitMistake();
    converge("the correction", plan.rightCommit(), false);
  }

  private void errOnALiveCluster() throws Exception {
    boolean held = plan.moment() == Moment.HOLD;
    protect(plan.protection());
    try (KubernetesClient inside = WorkloadCluster.resolvingClient(cluster)) {
      inside
          .resource(
              new ConfigMapBuilder()
                  .withNewMetadata()
                  .withNamespace("default")
                  .withName("data")
                  .endMetadata()
                  .build())
          .create();
    }
    List<String> contents = readContents();
    if (held) {
      converge("the held upgrade", plan.rightCommit(), true);
    }
    commitMistake();
    // Without protection, the mistake may have ended the hold, and the upgrade may be halfway.
    if (!held || plan.protection()) {
      converge("the correction", plan.rightCommit(), held);
    }
    if (plan.protection()) {
      assertThat(Protection.isOn(cluster.cluster().orElseThrow())).as("the protection").isTrue();
      assertThat(readKubelets())
          .as("the versions of a protected cluster")
          .containsOnly(Recipe.KUBERNETES);
    }
    if (held) {
      converge("the end of the hold", commit(FlavorFiles.UPGRADE, false), false);
    }
    if (plan.protection()) {
      assertThat(readContents())
          .as("the data and releases of a protected cluster")
          .isEqualTo(contents);
    }
  }

  private void commitMistake() throws Exception {
    flux.reconcile(plan.mistake().commit())
        .values()
        .forEach(message -> System.out.println("  rejected: " + message));
    if (plan.repair()) {
      cluster.workerMachines().stream()
          .filter(machine ->
              machine.at("/metadata/ownerReferences/0/kind").asText().equals("MachineSet"))
          .limit(1)
          .forEach(worker ->
              stack
                  .api()
                  .delete(
                      TestCluster.CORE,
                      "Machine",
                      files.name(),
                      worker.at("/metadata/name").asText()));
    }
    Thread.sleep(plan.lasts().toMillis());
  }

  private List<ObjectNode> commit(String version, boolean closed) {
    List<ObjectNode> commit = files.render(version, Map.of());
    if (plan.moment() == Moment.HOLD) {
      commit.add(files.window(closed));
    }
    return commit;
  }

  /** Reconciles until the shipped health rules accept every object. */
  private void converge(String step, List<ObjectNode> commit, boolean held) throws Exception {
    sync(commit);
    // An edit of a class or a template shows a moment later.
    Thread.sleep(USUAL_STEP.toMillis());
    await(
        step,
        () -> {
          List<String> problems = new ArrayList<>(sync(commit));
          for (ObjectNode object : commit) {
            if (!HealthTable.rows(object.path("kind").asText()).isEmpty()) {
              RawApi.Answer live = stack.http().get(FluxSync.pathOf(object));
              Judge.Verdict verdict =
                  live.code() == 200
                      ? judge.judge((ObjectNode) live.json())
                      : new Judge.Verdict(Health.IN_PROGRESS, "missing");
              if (verdict.health() != Health.READY && !(held && verdict.health() == Health.HELD)) {
                problems.add(Mistake.describe(object) + ": " + verdict.message());
              }
            }
          }
          return problems;
        });
  }

  /**
   * Protection also covers an object that the mistake has added, so its removal needs the
   * documented annotation.
   */
  private Collection<String> sync(List<ObjectNode> commit) throws Exception {
    Map<String, String> rejected = flux.reconcile(commit);
    for (Map.Entry<String, String> one : rejected.entrySet()) {
      if (one.getKey().endsWith(Mistake.TYPO)
          && one.getValue().contains(Protection.ALLOW_DELETION)) {
        annotate(one.getKey(), Protection.ALLOW_DELETION, true);
      }
    }
    if (files.flavor().equals(SharedCharts.FLAVOR)) {
      allowMistypedUninstalls();
    }
    return rejected.values();
  }

  /** A release that the mistake has installed is protected like any other. */
  private void allowMistypedUninstalls() throws Exception {
    for (ObjectNode release :
        stack
            .api()
            .list("addons.cluster.x-k8s.io/v1alpha1", "HelmReleaseProxy", files.name())
            .items()) {
      if (release.at("/spec/releaseName").asText().endsWith(Mistake.TYPO)
          && release
              .at("/status/conditions")
              .findValuesAsText("reason")
              .contains("UninstallHeld")) {
        annotate(FluxSync.pathOf(release), Protection.ALLOW_DELETION, true);
      }
    }
  }

  private void pruneAll() throws Exception {
    protect(false);
    cluster.previewDeletion();
    await(
        "the final prune",
        () -> {
          Collection<String> rejected = sync(List.of());
          return rejected.isEmpty() && cluster.cluster().isEmpty()
              ? List.of()
              : List.of("it is unfinished " + rejected);
        });
    cluster.awaitGone();
    if (plan.shared()) {
      runNeighbor(1);
      neighborFlux.reconcile(neighbor.render(1, false));
      await("the neighbor's prune", () -> List.copyOf(neighborFlux.reconcile(List.of()).values()));
    }
    await("the search for leftovers", () -> compareWith(Map.of()));
  }

  /** Its own Kustomization never applies the templates that it borrows. */
  private void runNeighbor(int workers) throws Exception {
    assertThat(neighborFlux.reconcile(neighbor.render(workers, true))).isEmpty();
    new TestCluster(stack, files.name(), neighbor.name()).awaitReady(1, workers);
    // Its add-ons and its bootstrap data settle a moment later.
    Thread.sleep(USUAL_STEP.toMillis());
  }

  private void protect(boolean on) throws Exception {
    annotate(FluxSync.pathOf(FlavorFiles.clusterIn(plan.rightCommit())), Protection.ANNOTATION, on);
  }

  private void annotate(String path, String key, boolean on) throws Exception {
    RawApi.Answer answer =
        stack
            .http()
            .send(
                "PATCH",
                path + "?fieldManager=kubectl-annotate",
                "application/merge-patch+json",
                "{\"metadata\":{\"annotations\":{\"%s\":%s}}}"
                    .formatted(key, on ? "\"true\"" : "null"));
    assertThat(answer.code()).as(answer.text()).isIn(200, 404);
  }

  /** Each look costs many requests, so the pauses grow. */
  private void await(String step, Check check) throws Exception {
    Instant deadline = Instant.now().plus(CONVERGES_WITHIN);
    for (long seconds = 4; ; seconds = Math.min(2 * seconds, 60)) {
      List<String> problems = check.findProblems();
      if (problems.isEmpty()) {
        return;
      }
      if (Instant.now().isAfter(deadline)) {
        System.out.println(cluster.description());
        throw new AssertionError(step + " failed: " + problems);
      }
      Thread.sleep(1000 * seconds);
    }
  }

  private List<String> compareWith(Map<String, Long> expected) {
    Map<String, Long> found = takeInventory();
    return Stream.concat(expected.keySet().stream(), found.keySet().stream())
        .distinct()
        .filter(key -> !Objects.equals(expected.get(key), found.get(key)))
        .map(key ->
            "%s: %d instead of %d"
                .formatted(key, found.getOrDefault(key, 0L), expected.getOrDefault(key, 0L)))
        .toList();
  }

  /** Counts the cloud resources, objects and add-ons by type. */
  private Map<String, Long> takeInventory() {
    List<String> items = new ArrayList<>();
    stack.ledger().live().forEach(resource -> items.add("cloud " + resource.type()));
    for (Kind kind : Kinds.all()) {
      if (kind.namespaced() && !UNCOUNTED.contains(kind.kind()) && isServed(kind)) {
        for (ObjectNode object :
            stack.api().list(kind.apiVersion(), kind.kind(), files.name()).items()) {
          items.add(
              kind.kind()
                  + (kind.kind().equals("Secret") ? " of " + describeOwner(object) : "")
                  + (object.path("metadata").has("deletionTimestamp") ? " in deletion" : "")
                  + ((object.at("/metadata/name") + " " + object.path("spec"))
                          .contains(Mistake.TYPO)
                      ? " with the mistake"
                      : ""));
        }
      }
    }
    if (items.contains("HelmChartProxy") && items.contains("Cluster")) {
      readContents().stream()
          .filter(item -> item.startsWith("DaemonSet"))
          .forEach(_ -> items.add("DaemonSet"));
    }
    return items.stream()
        .collect(Collectors.groupingBy(item -> item, TreeMap::new, Collectors.counting()));
  }

  private static String describeOwner(ObjectNode object) {
    return object.at("/metadata/ownerReferences/0/kind").asText("the user");
  }

  private boolean isServed(Kind kind) {
    return ProviderCatalog.names().stream()
        .filter(other -> !other.equals(files.provider()))
        .noneMatch(other ->
            ProviderCatalog.named(other).orElseThrow().kinds().stream()
                .anyMatch(own -> own.kind().equals(kind.kind())));
  }

  /** The user's data and the add-ons' workloads, with their UIDs. */
  private List<String> readContents() {
    try (KubernetesClient inside = WorkloadCluster.resolvingClient(cluster)) {
      return Stream.<HasMetadata>concat(
              Stream.ofNullable(inside.configMaps().inNamespace("default").withName("data").get()),
              inside.apps().daemonSets().inAnyNamespace().list().getItems().stream())
          .map(object ->
              String.join(
                  " ",
                  object.getKind(),
                  object.getMetadata().getName(),
                  object.getMetadata().getUid()))
          .sorted()
          .toList();
    }
  }

  private List<String> readKubelets() {
    try (KubernetesClient inside = WorkloadCluster.resolvingClient(cluster)) {
      return inside.nodes().list().getItems().stream()
          .map(node -> node.getStatus().getNodeInfo().getKubeletVersion())
          .toList();
    }
  }
}
