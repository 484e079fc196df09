package io.clusterapi.cluster.planning.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.planning.ClusterWorld;
import io.clusterapi.cluster.planning.extension.ExtensionCall.Answer;
import io.clusterapi.cluster.planning.state.Clusters;
import io.clusterapi.cluster.planning.state.StoredJson;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.runtime.ExtensionConfig;
import io.clusterapi.model.runtime.InPlaceMarks;
import io.clusterapi.topology.extension.Answers;
import io.clusterapi.topology.extension.Hook;
import io.clusterapi.topology.extension.HookCall;
import io.clusterapi.topology.extension.PendingHooks;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LifecycleHooksTest {
  private static final Answer PASS = new Answer("", "", 0, null);

  private final ClusterWorld world = new ClusterWorld();

  @AfterEach
  void noPlannerFailed() {
    assertThat(world.cluster.faults()).isEmpty();
  }

  @Test
  void allHandlersMustAgreeInOneRound() {
    register("a", "{}", "BeforeClusterCreate");
    register("b", "{}", "BeforeClusterCreate");
    List<String> first = create("");
    assertThat(first)
        .extracting(id -> world.cluster.operation("uid-c1", id).orElseThrow().type())
        .containsExactly("call-extension:a", "call-extension:b");

    answer(first.get(0), PASS);
    answer(
        first.get(1),
        new Answer(
            "",
            "is blocking the Cluster: backup",
            world.cluster.now().plusSeconds(5).toEpochMilli(),
            null));
    assertThat(world.reconcile().nextWake()).contains(world.cluster.now().plusSeconds(5));
    world.cluster.advance(Duration.ofSeconds(5));
    List<String> second = world.reconcile().begun();

    assertThat(second).hasSize(2);
    assertThat(world.reason("TopologyReconciled")).isEqualTo("ClusterCreating");
    assertThat(world.message("TopologyReconciled"))
        .isEqualTo("BeforeClusterCreate: the extension h.b is blocking the Cluster: backup");
    assertThat(
            Conditions.get(world.cluster().getStatus().conditions, "TopologyReconciled")
                .orElseThrow()
                .getAdditionalProperties())
        .containsEntry("cause", Map.of("code", "HookBlocking", "subject", "BeforeClusterCreate"));
    assertThat(world.cluster().getSpec().controlPlaneRef).isNull();
    second.forEach(id -> answer(id, PASS));
    assertThat(world.reconcile().begun()).singleElement().asString().contains("apply-topology");
    assertThat(world.cluster.operations("uid-c1")).hasSize(1);
  }

  @Test
  void aHookIsNotSkippedWhileTheLabelsOfTheNamespaceAreUnknown() {
    register("a", "{matchLabels: {team: a}}", "BeforeClusterCreate");
    assertThat(create("")).isEmpty();

    assertThat(world.message("TopologyReconciled"))
        .contains("cannot determine whether ExtensionConfig a applies until the labels");
  }

  @Test
  void aFailedHookHoldsTheDeletionUntilTheClusterIsMarked() {
    register("a", "{}", "BeforeClusterDelete");
    world.cluster.fail(create("").getFirst(), "TopologyFailed", "no templates");
    world.cluster.delete(world.cluster());
    answer(
        world.reconcile().begun().getFirst(),
        new Answer("no answer within 10 s", "", Long.MAX_VALUE, null));
    world.reconcile();
    assertThat(Clusters.stage(world.cluster())).isEqualTo(DeletionStage.NONE);
    assertThat(world.message("Deleting"))
        .isEqualTo("BeforeClusterDelete: the extension h.a failed: no answer within 10 s");

    Cluster marked = Mapper.copy(world.cluster(), Cluster.class);
    marked.getMetadata().setAnnotations(Map.of(PendingHooks.OK_TO_DELETE, ""));
    world.cluster.put(marked);
    world.reconcile();

    assertThat(Clusters.stage(world.cluster())).isEqualTo(DeletionStage.WORKERS);
  }

  @Test
  void aClusterIsMarkedOnceItsDeletionHookHasPassed() {
    register("a", "{}", "BeforeClusterDelete");
    world.cluster.fail(create("").getFirst(), "TopologyFailed", "no templates");
    world.cluster.delete(world.cluster());
    String call = world.reconcile().begun().getFirst();
    assertThat(new PendingHooks(world.cluster()).allowsDeletion()).isFalse();

    answer(call, PASS);
    world.reconcile();

    assertThat(world.cluster().getMetadata().getAnnotations())
        .containsEntry(PendingHooks.OK_TO_DELETE, "");
  }

  @Test
  void theAnnotationThatHoldsAnUpgradeIsNamed() {
    String hold = "before-upgrade.hook.cluster.cluster.x-k8s.io/backup";
    create("");
    Cluster held = Mapper.copy(world.cluster(), Cluster.class);
    held.getMetadata().setAnnotations(Map.of(hold, ""));

    Optional<LifecycleHooks.Wait> wait =
        new LifecycleHooks(held, world.cluster, ResourcePlan.of(held))
            .awaitNext(Optional.of(HookCall.of(Hook.BeforeClusterUpgrade)));

    assertThat(wait.orElseThrow().message())
        .isEqualTo(
            "BeforeClusterUpgrade: the Cluster's annotation "
                + hold
                + " blocks the upgrade; remove it to continue");
  }

  @Test
  void aClusterWaitsForTheVariablesOfItsClass() {
    assertThat(create("patches: [{name: p, external: {discoverVariablesExtension: h.a}}]"))
        .isEmpty();

    assertThat(world.reason("TopologyReconciled")).isEqualTo("ClusterClassNotReconciled");
  }

  @Test
  void aClusterIsMarkedOnlyWhileItHasAnUpdater() {
    register("a", "{}", "BeforeClusterDelete");
    create("");
    assertThat(world.cluster().getMetadata().getAnnotations())
        .doesNotContainKey(InPlaceMarks.UPDATER);

    register("b", "{}", "CanUpdateMachine");
    world.reconcile();
    assertThat(world.cluster().getMetadata().getAnnotations().get(InPlaceMarks.UPDATER))
        .startsWith("b/");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[{name: A}] | name",
        "[{name: a, requestHook: {apiVersion: other/v1, hook: X}}] | requestHook.apiVersion",
        "[{name: a, requestHook: {apiVersion: VERSION, hook: X}, timeoutSeconds: 31}] | timeoutSeconds",
        "[{name: a, requestHook: {apiVersion: VERSION, hook: X}, failurePolicy: Retry}] | failurePolicy",
        "[&a {name: a, requestHook: {apiVersion: VERSION, hook: X}}, *a] | used twice"
      })
  void aBadDiscoveryIsRefused(String handlers, String refusal) {
    JsonNode answer =
        Manifests.value(
            "handlers: " + handlers.replace("VERSION", Hook.API_VERSION), Limits.DEFAULT);

    assertThatThrownBy(() -> Answers.readHandlers(answer, "x")).hasMessageContaining(refusal);
  }

  private void answer(String id, Answer answer) {
    world.cluster.succeed(id, StoredJson.text(answer));
  }

  private void register(String name, String selector, String hook) {
    put(
        """
        apiVersion: runtime.cluster.x-k8s.io/v1beta2
        kind: ExtensionConfig
        metadata: {name: %1$s, uid: uid-%1$s, generation: 1}
        spec: {clientConfig: {url: "https://localhost"}, namespaceSelector: %2$s}
        status:
          conditions: [{type: Discovered, status: "True"}]
          handlers: [{name: h.%1$s, requestHook: {apiVersion: any, hook: %3$s}}]
        """
            .formatted(name, selector, hook),
        ExtensionConfig.class);
  }

  /** Returns the operations that a new Cluster begins. */
  private List<String> create(String moreOfClass) {
    put(
        """
        apiVersion: cluster.x-k8s.io/v1beta2
        kind: ClusterClass
        metadata: {name: aws, namespace: default, uid: uid-aws, generation: 1}
        spec:
          infrastructure:
            templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSClusterTemplate, name: t}
          controlPlane:
            templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, name: t}
          %s
        """
            .formatted(moreOfClass),
        ClusterClass.class);
    put(
        """
        apiVersion: cluster.x-k8s.io/v1beta2
        kind: Cluster
        metadata: {name: c1, namespace: default, uid: uid-c1}
        spec: {topology: {classRef: {name: aws}, version: v1.35.3}}
        """,
        Cluster.class);
    return world.reconcile().begun();
  }

  private void put(String yaml, Class<? extends HasMetadata> type) {
    world.cluster.put(Mapper.fromTree((ObjectNode) Manifests.value(yaml, Limits.DEFAULT), type));
  }
}
