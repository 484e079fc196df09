package io.clusterapi.cluster.planning.topology;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.config.ClusterService;
import io.clusterapi.cluster.planning.ClusterWorld;
import io.clusterapi.cluster.planning.state.Clusters;
import io.clusterapi.events.Condition;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.Meta;
import io.clusterapi.events.Owner;
import io.clusterapi.events.ResourceChanged;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.loop.messaging.Metas;
import io.clusterapi.loop.plan.CountedGenerations;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.runtime.TestCluster;
import io.clusterapi.loop.runtime.TestCluster.Reconciliation;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.topology.plan.TopologyLabels;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TopologyStepTest {
  private final ClusterWorld world = new ClusterWorld();
  private Map<String, Long> appliedGenerations = Map.of();

  @AfterEach
  void noPlannerFailed() {
    assertThat(world.cluster.faults()).isEmpty();
  }

  @Test
  void aClusterWaitsForItsClassAndThenRefersToWhatItWillHave() {
    create();
    world.reconcile();
    assertThat(world.reason("TopologyReconciled")).isEqualTo("ClusterClassNotReconciled");
    assertThat(world.message("TopologyReconciled")).isEqualTo("ClusterClass aws does not exist");
    assertThat(world.phase()).isEqualTo("Pending");
    assertThat(world.cluster().getStatus().initialization.infrastructureProvisioned).isFalse();
    clusterClass();
    Reconciliation result = world.reconcile();
    assertThat(result.begun()).singleElement().asString().startsWith("uid-c1/apply-topology/");
    assertThat(world.cluster().getSpec().infrastructureRef.kind).isEqualTo("AWSCluster");
    assertThat(world.cluster().getSpec().controlPlaneRef.name).matches("c1-[a-z0-9]{5}");
    assertThat(world.reconcile().isIdle()).isTrue();
  }

  @Test
  void itIsAppliedAgainOnlyWhenSomethingChanged() {
    applied(false);
    assertThat(world.isTrue("TopologyReconciled")).isTrue();
    world.workers(DeletionStage.NONE, 2);
    assertThat(world.reconcile().begun()).isEmpty();
    world.source("AWSMachineTemplate", "worker", "2", "");
    assertThat(world.reconcile().begun()).hasSize(1);
  }

  @Test
  void whileItWaitsForOthersItLooksAgainWhenTheyMove() {
    applied(true);
    assertThat(world.reason("TopologyReconciled")).isEqualTo("ClusterUpgrading");
    assertThat(world.reconcile().begun()).isEmpty();
    world.workers(DeletionStage.NONE, 2);
    assertThat(world.reconcile().begun()).hasSize(1);
  }

  @Test
  void aRolloutIsUnknownUntilTheWorkersHaveReportedOnWhatWasApplied() {
    appliedGenerations = Map.of("MachineDeployment md/uid-md", 2L);
    world.workers(DeletionStage.NONE, 1);
    applied(false);
    assertThat(world.reason("RollingOut"))
        .as("with an older machine-svc")
        .isEqualTo("NotRollingOut");

    assertThat(rollingOutAfter(Map.of())).isEqualTo("RollingOutUnknown");
    assertThat(rollingOutAfter(Map.of("uid-md", 1L))).isEqualTo("RollingOutUnknown");
    assertThat(world.message("RollingOut")).contains("MachineDeployment md to report");
    assertThat(rollingOutAfter(Map.of("uid-md", 2L, "uid-other", 7L))).isEqualTo("NotRollingOut");
  }

  private String rollingOutAfter(Map<String, Long> counted) {
    world.cluster.publish(
        WorkersObserved.newBuilder(world.cluster.view(WorkersObserved.class).orElseThrow())
            .setConditions(
                Metas.conditions(CountedGenerations.set(List.of(), counted, Instant.EPOCH)))
            .build());
    world.reconcile();
    return world.reason("RollingOut");
  }

  @Test
  void aRefusalIsToldAndTriedAgainWhenSomethingChanged() {
    create();
    clusterClass();
    String id = world.reconcile().begun().getFirst();
    world.cluster.fail(id, "TopologyFailed", "patch x, enabledIf: line 1: .a has no value");
    assertThat(world.reconcile().begun()).isEmpty();
    assertThat(world.reason("TopologyReconciled")).isEqualTo("ReconcileFailed");
    assertThat(world.message("TopologyReconciled")).contains("patch x, enabledIf: line 1");
    world.source("AWSMachineTemplate", "worker", "2", "");
    assertThat(world.reconcile().begun()).hasSize(1);
  }

  @Test
  void deletionWaitsUntilNothingIsBeingApplied() {
    create();
    clusterClass();
    String id = world.reconcile().begun().getFirst();
    world.cluster.delete(world.cluster());
    world.reconcile();
    assertThat(Clusters.stage(world.cluster())).isEqualTo(DeletionStage.NONE);
    succeed(id, false);
    world.reconcile();
    assertThat(Clusters.stage(world.cluster())).isEqualTo(DeletionStage.WORKERS);
  }

  @Test
  void anObjectThatWasNotAppliedDoesNotStartOneOperationAfterAnother() {
    healthCheck(4);
    applied(true);
    assertThat(world.cluster.operations("uid-c1")).isEmpty();
  }

  @Test
  void aChangeByHandIsAReasonToApplyAgain() {
    healthCheck(1);
    applied(false);
    healthCheck(2);
    String id = world.reconcile().begun().getFirst();
    assertThat(world.cluster.operation("uid-c1", id).orElseThrow().intent().request())
        .contains("MachineHealthCheck check was changed outside the topology");
  }

  @Test
  void aPlanThatOnlyATemplateCausedGivesTheClusterAStateToCarryItsReasons() {
    applied(false);
    world.source("AWSMachineTemplate", "worker", "2", "");
    succeed(world.reconcile().begun().getFirst(), false);
    assertThat(world.reconcile().begun()).isEmpty();
    assertThat(world.cluster().getMetadata().getAnnotations())
        .containsEntry(TopologyLabels.REVISION, "2");
  }

  @Test
  void aNewAnnotationOfATemplateIsAReasonToApplyAgain() {
    world.cluster.publish(template(Map.of(), List.of()));
    applied(false);
    world.cluster.publish(template(Map.of("capi.clusterapi.io/contract", "v1beta2"), List.of()));
    assertThat(world.reconcile().begun()).isEmpty();

    world.cluster.publish(template(Map.of("team", "a"), List.of()));

    assertThat(world.reconcile().begun()).hasSize(1);
  }

  @Test
  void workersThatWaitForTheirTemplatesAreAReasonToApplyOnce() {
    applied(false);
    world.workers(DeletionStage.NONE, 1);
    world.cluster.publish(
        WorkersObserved.newBuilder(world.cluster.view(WorkersObserved.class).orElseThrow())
            .setConditions(
                List.of(
                    new Condition(
                        "DeletingTemplates",
                        ConditionStatus.TRUE,
                        "Deleting",
                        "MachineSet/old",
                        Instant.EPOCH,
                        0L)))
            .build());

    List<String> begun = world.reconcile().begun();

    assertThat(begun).hasSize(1);
    succeed(begun.getFirst(), false);
    assertThat(world.reconcile().begun()).isEmpty();
  }

  @Test
  void aClassClaimsEachTemplateThatLacksItAsAnOwner() {
    clusterClass();
    TestCluster shared = new TestCluster(new ClusterService(), "default", "");
    shared.put(world.cluster.get(ClusterClass.class, "aws"));
    assertThat(shared.reconcile().begun()).isEmpty();
    ResourceChanged ownerless = template(Map.of(), List.of());
    shared.publish(ownerless);

    List<String> begun = shared.reconcile(List.of(), List.of(ownerless), Set.of(), false).begun();

    assertThat(begun).singleElement().asString().startsWith("uid-aws/own-template/");
    shared.succeed(begun.getFirst(), "");
    assertThat(shared.reconcile().isIdle()).isTrue();
    Owner owner = new Owner("cluster.x-k8s.io/v1beta2", "ClusterClass", "aws", "uid-aws", false);
    shared.publish(template(Map.of(), List.of(owner)));
    shared.reconcile();
    assertThat(shared.operations("uid-aws")).isEmpty();
    shared.publish(ownerless);
    assertThat(shared.reconcile().begun()).hasSize(1);
  }

  @Test
  void aClassDoesNotClaimTheCopyOfACluster() {
    clusterClass();
    TestCluster shared = new TestCluster(new ClusterService(), "default", "");
    shared.put(world.cluster.get(ClusterClass.class, "aws"));
    ResourceChanged copy = template(Map.of(), List.of());
    copy.getMeta().setLabels(Map.of(TopologyLabels.OWNED, ""));
    shared.publish(copy);

    assertThat(shared.reconcile().begun()).isEmpty();
  }

  private static ResourceChanged template(Map<String, String> annotations, List<Owner> owners) {
    return ResourceChanged.newBuilder()
        .setMeta(
            Meta.newBuilder(ClusterWorld.meta("AWSMachineTemplate", "worker"))
                .setCluster("")
                .setAnnotations(annotations)
                .setOwners(owners)
                .build())
        .build();
  }

  private void healthCheck(long generation) {
    Meta meta =
        Meta.newBuilder()
            .setApiVersion("cluster.x-k8s.io/v1beta2")
            .setKind("MachineHealthCheck")
            .setNamespace("default")
            .setName("check")
            .setUid("uid-check")
            .setCluster("c1")
            .setResourceVersion(generation)
            .setGeneration(generation)
            .setCreatedAt(Instant.EPOCH)
            .setLabels(Map.of(TopologyLabels.OWNED, ""))
            .build();
    world.cluster.publish(ResourceChanged.newBuilder().setMeta(meta).build());
  }

  private void applied(boolean waits) {
    create();
    clusterClass();
    succeed(world.reconcile().begun().getFirst(), waits);
    world.reconcile();
  }

  private void succeed(String id, boolean waits) {
    try {
      OperationState operation = world.cluster.operation("uid-c1", id).orElseThrow();
      TopologyRequest request =
          Mapper.json().readValue(operation.intent().request(), TopologyRequest.class);
      world.cluster.succeed(
          id,
          Mapper.json()
              .writeValueAsString(
                  new TopologyOutcome(
                      request.state(),
                      request.generation(),
                      waits,
                      waits ? "ClusterUpgrading" : "",
                      waits ? "Cluster is upgrading to v1.35.3" : "",
                      appliedGenerations,
                      List.of(),
                      List.of(),
                      List.of("created AWSCluster c1"),
                      null,
                      null)));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }

  private void create() {
    world.cluster.put(
        ClusterWorld.read(
            """
            {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster",
             "metadata":{"name":"c1","namespace":"default","uid":"uid-c1"},
             "spec":{"topology":{"classRef":{"name":"aws"},"version":"v1.35.3"}}}
            """,
            Cluster.class));
  }

  private void clusterClass() {
    ObjectNode tree =
        (ObjectNode)
            Manifests.value(
                """
                apiVersion: cluster.x-k8s.io/v1beta2
                kind: ClusterClass
                metadata: {name: aws, namespace: default, uid: uid-aws, generation: 1}
                spec:
                  infrastructure:
                    templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSClusterTemplate, name: t}
                  controlPlane:
                    templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, name: t}
                    machineInfrastructure:
                      templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, name: worker}
                """,
                Limits.DEFAULT);
    world.cluster.put(Mapper.fromTree(tree, ClusterClass.class));
  }
}
