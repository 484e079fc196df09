package io.clusterapi.cluster.planning.resourceset;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.cluster.planning.ClusterWorld;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.events.ResourceChanged;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.loop.runtime.TestCluster.Reconciliation;
import io.clusterapi.model.addons.ClusterResourceSet;
import io.clusterapi.model.addons.ClusterResourceSetBinding;
import io.clusterapi.model.addons.ClusterResourceSetSpec.ResourceRef;
import io.clusterapi.model.addons.ClusterResourceSetStatus;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.operations.EtcdRestore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Add-ons, and what is published of the link to the workload cluster. */
class ResourceSetPlannerTest {
  private static final String SECRET_TYPE = "addons.cluster.x-k8s.io/resource-set";

  private final ClusterWorld world = new ClusterWorld();

  @BeforeEach
  void reachable() {
    world.create();
    world.infrastructure(true, "lb.example.org");
    world.controlPlane(true, true);
    world.workers(DeletionStage.NONE, 2);
    world.link(true, world.cluster.now());
  }

  @AfterEach
  void noPlannerFailed() {
    assertThat(world.cluster.faults()).isEmpty();
  }

  @Test
  void whatASetNamesIsAppliedOnce() {
    world.source("ConfigMap", "calico", "digest-1", "");
    world.cluster.put(
        set("ApplyOnce", "{\"matchLabels\":{\"cni\":\"calico\"}}", "ConfigMap", "calico"));
    Reconciliation result = world.reconcile();
    assertThat(result.begun()).hasSize(1);
    world.cluster.succeed(result.begun().getFirst(), "{}");
    result = world.reconcile();
    assertThat(result.begun()).isEmpty();
    assertThat(binding().getSpec().bindings)
        .singleElement()
        .satisfies(row ->
            assertThat(row.resources)
                .singleElement()
                .satisfies(one -> {
                  assertThat(one.applied).isTrue();
                  assertThat(one.hash).isEqualTo("sha256:digest-1");
                }));
    assertThat(Conditions.isTrue(set().getStatus().conditions, "ResourcesApplied")).isTrue();
    // Contents that change afterwards are not applied again.
    world.source("ConfigMap", "calico", "digest-2", "");
    assertThat(world.reconcile().begun()).isEmpty();
    assertThat(world.reconcile().isIdle()).isTrue();
  }

  @Test
  void aLabelThatReturnsAppliesNothingASecondTime() {
    world.source("ConfigMap", "calico", "digest-1", "");
    world.cluster.put(
        set("ApplyOnce", "{\"matchLabels\":{\"cni\":\"calico\"}}", "ConfigMap", "calico"));
    world.cluster.succeed(world.reconcile().begun().getFirst(), "{}");
    world.reconcile();

    for (String label : List.of("other", "calico")) {
      Cluster cluster = world.cluster();
      cluster.getMetadata().setLabels(Map.of("cni", label));
      world.cluster.put(cluster);
      assertThat(world.reconcile().begun()).isEmpty();
    }
  }

  /** A later resource may need, or replace, the objects of an earlier resource. */
  @ParameterizedTest
  @CsvSource({"true", "false"})
  void resourcesAreTriedInTheirOrderAndAFailureHoldsNoneBack(boolean succeeds) {
    world.source("ConfigMap", "calico", "digest-1", "");
    world.source("ConfigMap", "tuning", "digest-2", "");
    ClusterResourceSet set =
        set("ApplyOnce", "{\"matchLabels\":{\"cni\":\"calico\"}}", "ConfigMap", "calico");
    ResourceRef second = new ResourceRef();
    second.kind = "ConfigMap";
    second.name = "tuning";
    set.getSpec().resources = List.of(set.getSpec().resources.getFirst(), second);
    world.cluster.put(set);

    List<String> first = world.reconcile().begun();
    assertThat(first).singleElement().asString().endsWith("digest-1");
    if (succeeds) {
      world.cluster.succeed(first.getFirst(), "{}");
    } else {
      world.cluster.stumble(first.getFirst(), "ApplyFailed", "no such kind");
    }

    assertThat(world.reconcile().begun()).singleElement().asString().endsWith("digest-2");
  }

  @Test
  void reconcileAppliesChangedContentsAgain() {
    world.source("ConfigMap", "calico", "digest-1", "");
    world.cluster.put(
        set("Reconcile", "{\"matchLabels\":{\"cni\":\"calico\"}}", "ConfigMap", "calico"));
    world.cluster.succeed(world.reconcile().begun().getFirst(), "{}");
    assertThat(world.reconcile().begun()).isEmpty();
    world.source("ConfigMap", "calico", "digest-2", "");
    assertThat(world.reconcile().begun()).singleElement().asString().endsWith("digest-2");
  }

  @ParameterizedTest
  @CsvSource({"Reconcile,60,1", "ApplyOnce,-60,1", "ApplyOnce,60,0", "Reconcile,,0"})
  void aRestoreAppliesAgainWhatItMayHaveUndone(
      String strategy, Integer snapshotAfter, int applies) {
    world.source("ConfigMap", "calico", "digest-1", "");
    world.cluster.put(
        set(strategy, "{\"matchLabels\":{\"cni\":\"calico\"}}", "ConfigMap", "calico"));
    world.cluster.succeed(world.reconcile().begun().getFirst(), "{}");
    world.reconcile();
    Map<String, String> annotations = new HashMap<>(Map.of(EtcdRestore.COUNT, "1"));
    // A restore that release 0.4 has run has no time.
    if (snapshotAfter != null) {
      annotations.put(
          EtcdRestore.SNAPSHOT_TIME, world.cluster.now().plusSeconds(snapshotAfter).toString());
    }
    ControlPlaneDesired restored = world.annotateControlPlane(annotations);

    List<String> begun = world.reconcile().begun();

    assertThat(new ResourceSetPlanner().isAffectedBy(restored)).isTrue();
    assertThat(begun).hasSize(applies);
    assertThat(applied("calico")).isEqualTo(applies == 0);
    begun.forEach(id -> world.cluster.succeed(id, "{}"));
    assertThat(world.reconcile().begun()).isEmpty();
    assertThat(applied("calico")).isTrue();
  }

  @Test
  void aMissingSourceIsWaitedFor() {
    world.cluster.put(
        set("ApplyOnce", "{\"matchLabels\":{\"cni\":\"calico\"}}", "ConfigMap", "calico"));
    assertThat(world.reconcile().begun()).isEmpty();
    assertThat(reason()).isEqualTo("InternalError");
    assertThat(problem())
        .isEqualTo("Cluster c1: ConfigMap calico does not exist in the namespace of the Cluster");
    assertThat(
            Conditions.get(set().getStatus().conditions, "ResourcesApplied")
                .orElseThrow()
                .getAdditionalProperties())
        .containsEntry("cause", Map.of("code", "ClusterFailed", "subject", "c1"));
    assertThat(applied("calico")).isFalse();
    world.source("ConfigMap", "calico", "digest-1", "");
    Reconciliation result = world.reconcile();
    assertThat(result.begun()).hasSize(1);
    assertThat(problem()).isEqualTo("Cluster c1: not applied yet");
    world.cluster.succeed(result.begun().getFirst(), "{}");
    world.reconcile();
    assertThat(reason()).isEqualTo("Applied");
    assertThat(applied("calico")).isTrue();
  }

  @Test
  void whatIsThereIsAppliedThoughAnotherPartOfTheSetIsMissing() {
    world.source("ConfigMap", "calico", "digest-1", "");
    ClusterResourceSet set =
        set("ApplyOnce", "{\"matchLabels\":{\"cni\":\"calico\"}}", "ConfigMap", "calico");
    ResourceRef second = new ResourceRef();
    second.kind = "ConfigMap";
    second.name = "absent";
    set.getSpec().resources = List.of(set.getSpec().resources.getFirst(), second);
    world.cluster.put(set);
    world.cluster.succeed(world.reconcile().begun().getFirst(), "{}");
    world.reconcile();
    assertThat(reason()).isEqualTo("InternalError");
    assertThat(problem()).contains("ConfigMap absent does not exist");
    assertThat(applied("calico")).isTrue();
    assertThat(applied("absent")).isFalse();
    assertThat(world.reconcile().isIdle()).isTrue();
  }

  @Test
  void aPausedSetIsNotApplied() {
    world.source("ConfigMap", "calico", "digest-1", "");
    ClusterResourceSet set =
        set("ApplyOnce", "{\"matchLabels\":{\"cni\":\"calico\"}}", "ConfigMap", "calico");
    set.getMetadata().setAnnotations(java.util.Map.of("cluster.x-k8s.io/paused", ""));
    world.cluster.put(set);
    assertThat(world.reconcile().begun()).isEmpty();
    assertThat(Conditions.isTrue(set().getStatus().conditions, "Paused")).isTrue();
    set = set();
    set.getMetadata().setAnnotations(null);
    world.cluster.put(set);
    assertThat(world.reconcile().begun()).hasSize(1);
    assertThat(Conditions.isFalse(set().getStatus().conditions, "Paused")).isTrue();
  }

  @Test
  void aSecretMustBeMeantForIt() {
    world.source("Secret", "cloud", "digest-1", "Opaque");
    world.cluster.put(
        set("ApplyOnce", "{\"matchLabels\":{\"cni\":\"calico\"}}", "Secret", "cloud"));
    assertThat(world.reconcile().begun()).isEmpty();
    assertThat(reason()).isEqualTo("WrongSecretType");
    assertThat(problem())
        .isEqualTo("Cluster c1: Secret cloud has type \"Opaque\", expected " + SECRET_TYPE);
    assertThat(applied("cloud")).isFalse();
    world.source("Secret", "cloud", "digest-1", SECRET_TYPE);
    assertThat(world.reconcile().begun()).hasSize(1);
  }

  @Test
  void anEmptySelectorSelectsNothing() {
    world.source("ConfigMap", "calico", "digest-1", "");
    world.cluster.put(set("ApplyOnce", "{}", "ConfigMap", "calico"));
    assertThat(world.reconcile().begun()).isEmpty();
  }

  @Test
  void aSetThatIsLabelledAsOneOfTheClustersOwnIsAppliedToIt() {
    world.source("ConfigMap", "calico", "digest-1", "");
    ClusterResourceSet own =
        set("ApplyOnce", "{\"matchLabels\":{\"cni\":\"calico\"}}", "ConfigMap", "calico");
    own.getMetadata()
        .setLabels(java.util.Map.of("cluster.x-k8s.io/cluster-name", world.cluster.cluster()));
    world.cluster.put(own);
    assertThat(world.cluster.shared(ClusterResourceSet.class)).isEmpty();
    assertThat(world.reconcile().begun()).hasSize(1);
  }

  @Test
  void whatASetNamesMayBeLabelledAsOneOfTheClustersOwnToo() {
    world.cluster.put(
        set("Reconcile", "{\"matchLabels\":{\"cni\":\"calico\"}}", "ConfigMap", "calico"));
    assertThat(world.reconcile().begun()).isEmpty();
    world.cluster.publish(
        ResourceChanged.newBuilder()
            .setMeta(ClusterWorld.meta("ConfigMap", "calico"))
            .setDigest("digest-1")
            .setType("")
            .build());
    Reconciliation result = world.reconcile();
    assertThat(result.begun()).hasSize(1);
    world.cluster.succeed(result.begun().getFirst(), "{}");
    assertThat(world.reconcile().begun()).isEmpty();
  }

  @Test
  void nothingIsAppliedToAClusterThatCannotBeReached() {
    world.link(false, null);
    world.source("ConfigMap", "calico", "digest-1", "");
    world.cluster.put(
        set("ApplyOnce", "{\"matchLabels\":{\"cni\":\"calico\"}}", "ConfigMap", "calico"));
    assertThat(world.reconcile().begun()).isEmpty();
    world.link(true, world.cluster.now());
    assertThat(world.reconcile().begun()).hasSize(1);
  }

  @Test
  void contentsThatCannotBeAppliedAreReportedAndNotTriedWithoutEnd() {
    world.source("ConfigMap", "calico", "digest-1", "");
    world.cluster.put(
        set("ApplyOnce", "{\"matchLabels\":{\"cni\":\"calico\"}}", "ConfigMap", "calico"));
    String operation = world.reconcile().begun().getFirst();
    world.cluster.fail(operation, "Invalid", "calico.yaml is no YAML");
    assertThat(world.reconcile().begun()).isEmpty();
    assertThat(Conditions.message(set().getStatus().conditions, "ResourcesApplied"))
        .isEqualTo("Cluster c1: calico.yaml is no YAML");
    assertThat(world.reconcile().isIdle()).isTrue();
    // Mended, it is tried.
    world.source("ConfigMap", "calico", "digest-2", "");
    Reconciliation result = world.reconcile();
    assertThat(result.begun()).singleElement().asString().endsWith("digest-2");
    assertThat(result.transition().end()).containsExactly(operation);
  }

  @Test
  void ofTwoClustersThatFailWithOneSetTheFirstIsNamedUntilItIsWell() {
    world.source("ConfigMap", "calico", "digest-1", "");
    ClusterResourceSet set =
        set("ApplyOnce", "{\"matchLabels\":{\"cni\":\"calico\"}}", "ConfigMap", "calico");
    world.cluster.put(set);
    world.cluster.stumble(world.reconcile().begun().getFirst(), "ApplyFailed", "no such kind");
    problem("Cluster c0: no such kind");
    // To name c1 instead would wake c0, which would name itself and wake c1, without end.
    assertThat(world.reconcile().isIdle()).isTrue();
    problem(null);
    world.reconcile();
    assertThat(problem()).isEqualTo("Cluster c1: no such kind");
  }

  @Test
  void aStoredProblemWithoutACauseEndsWhenItsClusterIsWell() {
    world.source("ConfigMap", "calico", "digest-1", "");
    world.cluster.put(
        set("ApplyOnce", "{\"matchLabels\":{\"cni\":\"calico\"}}", "ConfigMap", "calico"));
    world.cluster.succeed(world.reconcile().begun().getFirst(), "{}");
    problem("Cluster c1: no such kind");

    world.reconcile();

    assertThat(Conditions.isTrue(set().getStatus().conditions, "ResourcesApplied")).isTrue();
  }

  @Test
  void theProblemOfAClusterGoesWithIt() {
    world.source("ConfigMap", "calico", "digest-1", "");
    world.cluster.put(
        set("ApplyOnce", "{\"matchLabels\":{\"cni\":\"calico\"}}", "ConfigMap", "calico"));
    world.cluster.stumble(world.reconcile().begun().getFirst(), "ApplyFailed", "no such kind");
    world.reconcile();
    assertThat(problem()).isEqualTo("Cluster c1: no such kind");
    world.cluster.delete(world.cluster());
    world.reconcile();
    assertThat(Conditions.isTrue(set().getStatus().conditions, "ResourcesApplied")).isTrue();
    assertThat(world.reconcile().isIdle()).isTrue();
  }

  @Test
  void whatASetDoesNotNameAnyMoreIsNotAppliedLater() {
    world.source("ConfigMap", "calico", "digest-1", "");
    world.cluster.put(
        set("ApplyOnce", "{\"matchLabels\":{\"cni\":\"calico\"}}", "ConfigMap", "calico"));
    String operation = world.reconcile().begun().getFirst();
    world.cluster.stumble(operation, "UNREACHABLE", "no route");
    world.reconcile();
    ClusterResourceSet changed = set();
    changed.getSpec().resources.getFirst().name = "cilium";
    world.cluster.put(changed);
    assertThat(world.reconcile().transition().end()).containsExactly(operation);
    assertThat(problem()).startsWith("Cluster c1: ConfigMap cilium does not exist");
  }

  @Test
  void aSetThatDoesNotSelectTheClusterAnyMoreIsNotAppliedLater() {
    world.source("ConfigMap", "calico", "digest-1", "");
    world.cluster.put(
        set("ApplyOnce", "{\"matchLabels\":{\"cni\":\"calico\"}}", "ConfigMap", "calico"));
    String operation = world.reconcile().begun().getFirst();
    world.cluster.stumble(operation, "UNREACHABLE", "no route");
    world.reconcile();
    Cluster cluster = world.cluster();
    cluster.getMetadata().setLabels(java.util.Map.of("cni", "mine"));
    world.cluster.put(cluster);
    assertThat(world.reconcile().transition().end()).containsExactly(operation);
    assertThat(Conditions.isTrue(set().getStatus().conditions, "ResourcesApplied")).isTrue();
  }

  private boolean applied(String name) {
    return binding().getSpec().bindings.getFirst().resources.stream()
        .filter(one -> one.name.equals(name))
        .findFirst()
        .orElseThrow()
        .applied;
  }

  private String reason() {
    return Conditions.reason(set().getStatus().conditions, "ResourcesApplied");
  }

  private String problem() {
    return Conditions.message(set().getStatus().conditions, "ResourcesApplied");
  }

  private void problem(String told) {
    ClusterResourceSet set = set();
    set.setStatus(new ClusterResourceSetStatus());
    set.getStatus().conditions =
        Conditions.set(
            null,
            Conditions.of(
                "ResourcesApplied",
                told == null,
                told == null ? "Applied" : "NotApplied",
                told == null ? "" : told),
            1L,
            world.cluster.now());
    world.cluster.put(set);
  }

  @Test
  void theAccountGoesWithTheCluster() {
    world.source("ConfigMap", "calico", "digest-1", "");
    world.cluster.put(
        set("ApplyOnce", "{\"matchLabels\":{\"cni\":\"calico\"}}", "ConfigMap", "calico"));
    world.cluster.succeed(world.reconcile().begun().getFirst(), "{}");
    world.reconcile();
    world.cluster.delete(world.cluster());
    world.workers(DeletionStage.WORKERS, 0);
    world.reconcile();
    world.noControlPlane();
    world.reconcile();
    world.noInfrastructure();
    world.reconcile();
    assertThat(world.cluster.all(Cluster.class)).isEmpty();
    assertThat(world.cluster.all(ClusterResourceSetBinding.class)).isEmpty();
    assertThat(world.cluster.shared(ClusterResourceSet.class)).hasSize(1);
  }

  @Test
  void theLinkIsPublishedWhenItChangesAndRetractedWithTheCluster() {
    assertThat(world.reconcile().transition().records()).hasSize(1);
    assertThat(world.reconcile().isIdle()).isTrue();
    world.link(false, world.cluster.now());
    assertThat(world.reconcile().transition().records()).hasSize(1);
    assertThat(world.cluster.view(WorkloadObserved.class).orElseThrow().getMessage())
        .isEqualTo("refused");
    Cluster cluster = world.cluster();
    cluster.getMetadata().setFinalizers(List.of());
    world.cluster.put(cluster);
    world.cluster.delete(world.cluster());
    world.reconcile();
    assertThat(world.cluster.views(WorkloadObserved.class)).isEmpty();
    assertThat(world.cluster.views(NodeObserved.class)).isEmpty();
  }

  @Test
  void aClusterMadeAnewIsNotToldAsConnectedByWhatTheLinkToTheOldOneOfItsNameSaw() {
    world.reconcile();
    Cluster old = world.cluster();
    old.getMetadata().setFinalizers(List.of());
    world.cluster.put(old);
    world.cluster.delete(world.cluster());
    world.reconcile();
    // What machine-svc told of the old one is still there: the cluster was never empty.
    assertThat(world.cluster.views(WorkersObserved.class)).isNotEmpty();
    old.getMetadata().setUid("uid-c1-anew");
    world.cluster.put(old);
    world.reconcile();
    assertThat(world.cluster.views(WorkloadObserved.class)).isEmpty();
    assertThat(world.cluster.views(NodeObserved.class)).isEmpty();
  }

  private ClusterResourceSetBinding binding() {
    return world.cluster.get(ClusterResourceSetBinding.class, "c1");
  }

  private ClusterResourceSet set() {
    return world.cluster.get(ClusterResourceSet.class, "addons");
  }

  private static ClusterResourceSet set(
      String strategy, String selector, String kind, String name) {
    return ClusterWorld.read(
        """
        {"apiVersion":"addons.cluster.x-k8s.io/v1beta2","kind":"ClusterResourceSet",
         "metadata":{"name":"addons","namespace":"default","uid":"uid-addons"},
         "spec":{"strategy":"%s","clusterSelector":%s,"resources":[{"kind":"%s","name":"%s"}]}}
        """
            .formatted(strategy, selector, kind, name),
        ClusterResourceSet.class);
  }
}
