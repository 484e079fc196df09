package io.clusterapi.controlplane.planning.controlplane;

import static io.clusterapi.controlplane.planning.controlplane.Stages.asked;
import static io.clusterapi.controlplane.planning.controlplane.Stages.condition;
import static io.clusterapi.controlplane.planning.controlplane.Stages.grown;
import static io.clusterapi.controlplane.planning.controlplane.Stages.joining;
import static io.clusterapi.controlplane.planning.controlplane.Stages.run;
import static io.clusterapi.controlplane.planning.controlplane.Stages.types;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.planning.FakeCluster;
import io.clusterapi.controlplane.planning.addons.KubeadmConfigSync;
import io.clusterapi.controlplane.planning.bootstrap.TokenUpkeep;
import io.clusterapi.controlplane.planning.certificates.Certificates;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.machines.EtcdMembers;
import io.clusterapi.controlplane.planning.members.EtcdCheck;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.CreateMachine;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.Meta;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.controlplane.KubeadmControlPlaneSpec;
import io.clusterapi.model.core.TemplateMetadata;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.IntOrString;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What is begun, said and left alone at single steps of a control plane's life. */
class ControlPlaneStepsTest {

  @Test
  void beginsWithCertificatesAndSaysWhatIsMissing() {
    FakeCluster cluster = new FakeCluster(3);
    cluster.table.settle();
    assertThat(types(cluster)).containsExactly(Certificates.GENERATE);
    assertThat(cluster.table.commands).isEmpty();
    assertThat(condition(cluster, "CertificatesAvailable"))
        .satisfies(found -> {
          assertThat(found.getStatus()).isEqualTo("False");
          assertThat(found.getMessage()).isEqualTo("Generating c1-ca, c1-etcd, c1-proxy, c1-sa");
          assertThat(found.getAdditionalProperties())
              .containsEntry("cause", Map.of("code", "GeneratingCertificates"));
        });
    assertThat(condition(cluster, "Available").getMessage())
        .isEqualTo("Control plane not yet initialized");
    assertThat(condition(cluster, "ScalingUp").getMessage())
        .isEqualTo(
            "Scaling up from 0 to 3 replicas is blocked because:\n"
                + "* waiting for the cluster's certificates");
    assertThat(condition(cluster, "ScalingUp").getAdditionalProperties())
        .containsEntry("cause", Map.of("code", "PreflightFailed"));
  }

  /** Whatever was written, the adoption that comes a moment later would find it changed. */
  @Test
  void isLeftAsItWasWrittenUntilAClusterRefersToIt() {
    FakeCluster cluster = new FakeCluster(1);
    List.of(ClusterDesired.class, ClusterObserved.class, WorkersObserved.class)
        .forEach(record -> cluster.table.retract(record, "Cluster", "c1"));
    assertThat(cluster.table.settle()).isFalse();
  }

  @Test
  void aFailingOperationIsToldToTheUser() {
    FakeCluster cluster = new FakeCluster(1);
    cluster.table.settle();
    OperationState generating = cluster.table.operations().values().iterator().next();
    cluster.table.retrying(generating.intent(), "no entropy");
    cluster.table.settle();
    assertThat(condition(cluster, "CertificatesAvailable").getMessage()).isEqualTo("no entropy");
  }

  @Test
  void asksForMachineAndConfigurationInOnePlan() {
    FakeCluster cluster = new FakeCluster(1);
    cluster.table.settle();
    run(cluster, Certificates.GENERATE);
    cluster.table.settle();
    CreateMachine asked = (CreateMachine) cluster.table.commands.getFirst();
    KubeadmConfig config =
        (KubeadmConfig) cluster.table.objects().get("KubeadmConfig/" + asked.getName());
    assertThat(config.getStatus().dataSecretName).isEqualTo(asked.getName());
    assertThat(Metadata.controller(config).orElseThrow().getKind())
        .isEqualTo("KubeadmControlPlane");
    assertThat(Metadata.controller(cluster.table.objects().get("Secret/" + asked.getName())))
        .hasValueSatisfying(owner -> assertThat(owner.getUid()).isEqualTo(Metadata.uid(config)));
    // and not for a second one, however often it is planned
    assertThat(cluster.table.settle()).isFalse();
    assertThat(cluster.table.commands).hasSize(1);
  }

  @Test
  void doesNotGrowWhileAMemberFails() {
    FakeCluster cluster = grown(1);
    String only = cluster.machines.keySet().iterator().next();
    cluster.publishNode(only, ConditionStatus.FALSE);
    cluster.change(spec -> spec.replicas = 3);
    cluster.table.settle();
    assertThat(condition(cluster, "ScalingUp").getMessage())
        .contains("Machine " + only + " is not healthy: EtcdPodHealthy: ");
    assertThat(condition(cluster, "ControlPlaneComponentsHealthy").getStatus()).isEqualTo("False");
    assertThat(cluster.table.commands.stream().filter(CreateMachine.class::isInstance)).hasSize(1);
  }

  @Test
  void waitsForTheWorkersToGoAndNamesThem() {
    FakeCluster cluster = grown(1);
    cluster.delete(DeletionStage.CONTROL_PLANE);
    WorkersObserved workers = cluster.table.view(WorkersObserved.class).orElseThrow();
    cluster.table.see(
        "Cluster",
        "c1",
        WorkersObserved.newBuilder(workers)
            .setRemainingWorkerCount(2000)
            .setRemainingWorkers(List.of("Machine/w1"))
            .build());
    int before = cluster.table.commands.size();
    cluster.table.settle();
    assertThat(condition(cluster, "Deleting"))
        .satisfies(found -> {
          assertThat(found.getReason()).isEqualTo("WaitingForWorkersDeletion");
          assertThat(found.getMessage()).contains("Machine/w1", "(1999 more)");
        });
    assertThat(cluster.table.commands).hasSize(before);
  }

  @Test
  void aPausedClusterIsLeftAlone() {
    FakeCluster cluster = new FakeCluster(1);
    cluster.table.settle();
    var paused =
        io.clusterapi.events.ClusterDesired.newBuilder(
                cluster.table.view(io.clusterapi.events.ClusterDesired.class).orElseThrow())
            .setPaused(true)
            .build();
    cluster.table.see("Cluster", "c1", paused);
    run(cluster, Certificates.GENERATE);
    cluster.table.settle();
    assertThat(cluster.table.commands).isEmpty();
    assertThat(condition(cluster, "Paused").getStatus()).isEqualTo("True");
  }

  @Test
  void aPausedControlPlaneDoesNotClaimToMatchItsSpec() {
    FakeCluster cluster = grown(1);
    KubeadmControlPlane paused = Mapper.copy(cluster.controlPlane(), KubeadmControlPlane.class);
    Condition sum = Conditions.get(paused.getStatus().conditions, "Reconciling").orElseThrow();
    sum.setStatus("False");
    sum.setReason("AsDeclared");
    Metadata.setAnnotation(paused, Labels.PAUSED, "true");

    cluster.table.update(paused);
    cluster.table.settle();

    assertThat(condition(cluster, "Reconciling").getReason()).isEqualTo("Paused");
  }

  @Test
  void aTokenIsRefreshedUntilTheMachineHasItsNode() {
    FakeCluster cluster = joining();
    cluster.table.now = cluster.table.now.plus(Duration.ofMinutes(5));
    cluster.table.settle();
    assertThat(types(cluster)).contains(TokenUpkeep.CREATE);
  }

  /** With the clock an hour back it would be refreshed in an hour, and ends in 15 minutes. */
  @Test
  void aTokenIsRefreshedWhenTheClockWasSetBack() {
    FakeCluster cluster = joining();
    cluster.table.now = cluster.table.now.minus(Duration.ofHours(1));
    cluster.table.settle();
    assertThat(types(cluster)).contains(TokenUpkeep.CREATE);
  }

  @Test
  void etcdIsLookedAtAgainWhenTheClockWasSetBack() {
    FakeCluster cluster = grown(1);
    assertThat(types(cluster)).doesNotContain(EtcdMembers.OBSERVE);
    cluster.table.now = cluster.table.now.minus(Duration.ofHours(1));
    cluster.table.settle();
    assertThat(types(cluster)).contains(EtcdMembers.OBSERVE);
  }

  @Test
  void etcdAtRestCostsNoPlanAndIsObservedAgainBeforeAMemberGoes() {
    FakeCluster cluster = grown(3);
    Instant later = cluster.table.now.plus(Duration.ofHours(1));
    assertThat(cluster.table.wakes.values()).allMatch(later::isBefore);
    cluster.table.now = later;
    cluster.act("check");
    assertThat(cluster.etcdCheck()).isPresent();
    assertThat(cluster.noticed).isNull();
    assertThat(cluster.table.settle()).isFalse();

    cluster.machines.get(cluster.leader).deletedAt = later;
    cluster.publishMachines();
    cluster.table.settle();
    assertThat(types(cluster)).containsExactly(EtcdMembers.OBSERVE);
  }

  @Test
  void controlPlanesThatWereLookedAtTogetherAreNotLookedAtTogetherAgain() {
    Instant seen = Instant.parse("2026-01-01T10:00:00Z");
    List<Instant> due =
        IntStream.range(0, 600)
            .mapToObj(i -> UUID.nameUUIDFromBytes(Integer.toString(i).getBytes(UTF_8)).toString())
            .map(uid -> EtcdCheck.nextPlace(uid, seen))
            .toList();
    assertThat(due)
        .allSatisfy(at -> assertThat(at).isAfter(seen).isBeforeOrEqualTo(seen.plusSeconds(600)));
    Map<Long, Long> minutes =
        due.stream()
            .collect(
                Collectors.groupingBy(
                    at -> Duration.between(seen, at).toMinutes(), Collectors.counting()));
    assertThat(minutes.values()).as("of 600, in a minute").allMatch(number -> number < 120);
  }

  /**
   * kubeadm join reads the version there: a Machine of the old one would get the new one's Pods.
   */
  @Test
  void aVersionTakenBackWhileItWasWrittenIsWrittenBackBeforeAMachineJoins() {
    FakeCluster cluster = grown(1);
    cluster.change(spec -> {
      spec.replicas = 3;
      spec.version = "v1.35.4";
    });
    cluster.table.settle();
    run(cluster, EtcdMembers.OBSERVE);
    cluster.table.settle();
    assertThat(types(cluster)).contains(KubeadmConfigSync.UPDATE);
    cluster.change(spec -> spec.version = "v1.35.3");
    cluster.table.settle();
    assertThat(asked(cluster)).as("the first write may have had its effect").isEqualTo(1);
    run(cluster, KubeadmConfigSync.UPDATE);
    run(cluster, EtcdMembers.OBSERVE);
    cluster.table.settle();
    assertThat(
            cluster.table.operations().values().stream()
                .filter(operation -> operation.type().equals(KubeadmConfigSync.UPDATE))
                .map(operation -> operation.intent().request()))
        .singleElement()
        .asString()
        .contains("v1.35.3");
    run(cluster, KubeadmConfigSync.UPDATE);
    cluster.table.settle();
    assertThat(asked(cluster)).isEqualTo(2);
  }

  /** Its tombstone is on another topic than the new Cluster and may come after it. */
  @Test
  void aClusterMadeAnewIsNotTakenForTheInitializedOneOfItsName() {
    FakeCluster cluster = new FakeCluster(1);
    cluster.table.see(
        "Cluster",
        "c1",
        WorkloadObserved.newBuilder()
            .setMeta(
                Meta.newBuilder(cluster.table.view(ClusterDesired.class).orElseThrow().getMeta())
                    .setUid("uid-of-the-old-cluster")
                    .build())
            .setConnected(true)
            .setKubeadmConfigPresent(true)
            .build());
    cluster.table.settle();
    assertThat(condition(cluster, "Initialized").getStatus()).isEqualTo("False");
    assertThat(types(cluster)).containsExactly(Certificates.GENERATE);
  }

  /** The topology takes back the metadata that release 0.3 gave to the Machines. */
  @Test
  void aChangeOfTheMachinesMetadataReplacesNoMachine() {
    FakeCluster cluster = grown(3);
    TemplateMetadata leaked = new TemplateMetadata();
    leaked.labels = Map.of("plane", "x");
    leaked.annotations = Map.of("plane", "x");
    for (TemplateMetadata metadata : List.of(leaked, new TemplateMetadata())) {
      cluster.change(spec -> spec.machineTemplate.metadata = metadata);
      cluster.table.settle();
      assertThat(condition(cluster, "RollingOut").getStatus()).isEqualTo("False");
      assertThat(asked(cluster)).isEqualTo(3);
    }
  }

  /** Admission takes "0" as well as 0; a fourth host may not exist. */
  @Test
  void aSurgeOfZeroWrittenAsTextIsZero() {
    FakeCluster cluster = grown(3);
    cluster.change(spec -> {
      spec.version = "v1.35.4";
      spec.rollout = new KubeadmControlPlaneSpec.Rollout();
      spec.rollout.strategy = new KubeadmControlPlaneSpec.RolloutStrategy();
      spec.rollout.strategy.rollingUpdate = new KubeadmControlPlaneSpec.RollingUpdate();
      spec.rollout.strategy.rollingUpdate.maxSurge = new IntOrString("0");
    });
    cluster.table.settle();
    run(cluster, EtcdMembers.OBSERVE);
    cluster.table.settle();
    assertThat(types(cluster)).doesNotContain(KubeadmConfigSync.UPDATE);
    assertThat(condition(cluster, "ScalingUp").getStatus()).isEqualTo("False");
    assertThat(asked(cluster)).isEqualTo(3);
  }

  /** Somebody may have left a learner behind since, which must not be given a neighbour. */
  @Test
  void afterAnOutageEtcdIsLookedAtBeforeAMachineIsAdded() {
    FakeCluster cluster = grown(1);
    cluster.change(spec -> spec.replicas = 3);
    cluster.table.settle();
    WorkloadObserved connected = cluster.table.view(WorkloadObserved.class).orElseThrow();
    cluster.table.see(
        "Cluster", "c1", WorkloadObserved.newBuilder(connected).setConnected(false).build());
    run(cluster, EtcdMembers.OBSERVE);
    cluster.table.settle();
    cluster.table.now = cluster.table.now.plus(Duration.ofHours(1));
    cluster.table.see("Cluster", "c1", connected);
    cluster.table.settle();
    assertThat(asked(cluster)).isEqualTo(1);
    run(cluster, EtcdMembers.OBSERVE);
    cluster.table.settle();
    assertThat(asked(cluster)).isEqualTo(2);
  }

  /** By that clock it was made before the time from which on Machines need not be replaced. */
  @Test
  void aReplacementIsUpToDateThoughTheClockOfMachinesIsBehind() {
    FakeCluster cluster = grown(1);
    Instant after = cluster.table.now.plus(Duration.ofHours(1));
    cluster.change(spec -> {
      spec.rollout = new KubeadmControlPlaneSpec.Rollout();
      spec.rollout.after = after.toString();
    });
    cluster.table.now = after;
    cluster.table.settle();
    run(cluster, EtcdMembers.OBSERVE);
    cluster.table.settle();
    assertThat(asked(cluster)).isEqualTo(2);
    while (cluster.actors().get("command").getAsBoolean()) {}
    cluster.machines.values().stream()
        .filter(machine -> !machine.joined)
        .forEach(machine -> machine.createdAt = after.minusSeconds(60));
    cluster.publishMachines();
    cluster.table.settle();
    assertThat(cluster.controlPlane().getStatus().upToDateReplicas).isEqualTo(1);
  }
}
