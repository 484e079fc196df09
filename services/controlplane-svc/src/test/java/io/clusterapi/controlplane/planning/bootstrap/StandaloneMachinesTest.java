package io.clusterapi.controlplane.planning.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.planning.FakeCluster;
import io.clusterapi.controlplane.planning.PlanningTable;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.state.ControlPlaneMemory;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ControlPlaneMachinesObserved;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.MachineReport;
import io.clusterapi.events.Meta;
import io.clusterapi.events.Reference;
import io.clusterapi.model.Groups;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.planning.FixedPoint;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Control-plane Machines without a controller: how they start a cluster, and who adopts them. */
class StandaloneMachinesTest {
  private final FakeCluster cluster = new FakeCluster(3);
  private final PlanningTable table = cluster.table;
  private final KubeadmControlPlane controlPlane = cluster.controlPlane();
  private final ClusterDesired withControlPlane = table.view(ClusterDesired.class).orElseThrow();

  @Test
  void oneMachineInitializesAndAnotherOnlyWhenThatOneIsGone() {
    start("v1.35.3", "a", "b");
    assertThat(ClusterSecrets.readValue(secret("a"))).contains("kubeadm init");
    assertThat(secret("b")).isNull();
    Secret authority = secret("c1-ca");

    table.retract(MachineDesired.class, "Machine", "a");
    table.ownerGone("machine-a");
    play();
    assertThat(ClusterSecrets.readValue(secret("b"))).contains("kubeadm init");
    assertThat(secret("c1-ca")).isSameAs(authority);
  }

  @Test
  void theKubeconfigWaitsForThePublishedEndpointAndTheMachineKeepsTheOther() {
    start("v1.35.3");
    cluster.referToDevCluster();
    declare("a", "v1.35.3");
    play();
    assertThat(secret("c1-kubeconfig")).isNull();

    cluster.publishPort(21000, null);
    play();
    assertThat(ClusterSecrets.readValue(secret("c1-kubeconfig"))).contains("127.0.0.1:21000");
    assertThat(ClusterSecrets.readValue(secret("a"))).contains("h:6443").doesNotContain(":21000");
  }

  @Test
  void theMachineOfAForeignControlPlaneInitializesWithTheProvidersCertificates() {
    start("v1.35.3", "a");
    List<Secret> certificates =
        Stream.of("c1-ca", "c1-etcd", "c1-proxy", "c1-sa").map(this::secret).toList();
    table.retract(MachineDesired.class, "Machine", "a");
    table.objects().values().forEach(table::lose);
    table.see(
        "Cluster",
        "c1",
        ClusterDesired.newBuilder(withControlPlane)
            .setControlPlaneRef(new Reference(Groups.CONTROL_PLANE, "ToyControlPlane", "toy"))
            .build());
    declare("b", "v1.35.3");
    play();
    assertThat(secret("c1-ca")).isNull();
    assertThat(secret("b")).isNull();

    certificates.forEach(table::create);
    play();
    assertThat(ClusterSecrets.readValue(secret("b"))).contains("kubeadm init");
    assertThat(secret("c1-kubeconfig")).isNull();
  }

  @Test
  void aControlPlaneClaimsMachineAndSecretsAndInitializesNothing() {
    start("v1.34.1", "a");
    declareControlPlane();
    assertThat(reported()).containsExactly("a");
    assertThat(table.commands).isEmpty();
    assertThat(List.of("c1-ca", "c1-etcd", "c1-proxy", "c1-sa", "c1-kubeconfig"))
        .allMatch(name -> Metadata.isControlledBy(secret(name), cluster.controlPlane()));
    assertThat(Metadata.controller(secret("a")).orElseThrow().getKind()).isEqualTo("KubeadmConfig");
    assertThat(
            table
                .memory(cluster.controlPlane(), ControlPlaneMemory.class)
                .orElseThrow()
                .kubeconfigRenewAt())
        .isLessThan(table.now.plus(Duration.ofDays(365)).toEpochMilli());
  }

  @Test
  void aSecretOfAnotherTypeStaysTheUsers() {
    start("v1.35.3", "a");
    secret("c1-ca").setType("kubernetes.io/tls");
    secret("c1-ca").getMetadata().setOwnerReferences(List.of());
    declareControlPlane();
    assertThat(Metadata.owners(secret("c1-ca"))).isEmpty();
  }

  @Test
  void aMachineTwoMinorVersionsAwayIsRefused() {
    start("v1.33.0", "a");
    declareControlPlane();
    assertThat(reported()).isEmpty();
    assertThat(table.commands).isEmpty();
    assertThat(Conditions.message(cluster.controlPlane().getStatus().conditions, "MachinesAdopted"))
        .contains("Machine a: spec.version", "found v1.33.0");
  }

  @Test
  void aMachineThatWaitsToJoinLetsTheControlPlaneInitialize() {
    declare("a", "v1.35.3");
    play();
    assertThat(cluster.inits).isOne();
    assertThat(ClusterSecrets.readValue(secret("a"))).contains("kubeadm join");
    assertThat(reported()).contains("a");
  }

  @Test
  void aMachineThatLostItsOwnerKeepsItsMemberAndGetsNoSuccessor() {
    play();
    MachineDesired orphan =
        MachineDesired.newBuilder(table.views(MachineDesired.class).getFirst()).build();
    orphan.getMeta().setOwners(List.of());
    table.see("Machine", orphan.getMeta().getName(), orphan);
    for (int hour = 0; hour < 3; hour++) {
      table.now = table.now.plus(Duration.ofHours(1));
      play();
    }
    assertThat(cluster.members).hasSize(3);
    assertThat(table.commands).hasSize(3);
    assertThat(reported()).contains(orphan.getMeta().getName());
  }

  private void start(String version, String... machines) {
    table.objects().values().forEach(table::lose);
    table.see(
        "Cluster", "c1", ClusterDesired.newBuilder().setMeta(withControlPlane.getMeta()).build());
    for (String name : machines) {
      declare(name, version);
    }
    play();
  }

  private void declare(String name, String version) {
    KubeadmConfig config = new KubeadmConfig();
    config.setMetadata(new ObjectMetaBuilder().withName(name).withNamespace("default").build());
    table.create(config);
    table.see(
        "Machine",
        name,
        MachineDesired.newBuilder()
            .setMeta(
                Meta.newBuilder(withControlPlane.getMeta())
                    .setKind("Machine")
                    .setName(name)
                    .setUid("machine-" + name)
                    .build())
            .setControlPlane(true)
            .setVersion(version)
            .setBootstrapRef(
                Reference.newBuilder()
                    .setApiGroup("bootstrap.cluster.x-k8s.io")
                    .setKind("KubeadmConfig")
                    .setName(name)
                    .build())
            .build());
  }

  private void declareControlPlane() {
    table.create(controlPlane);
    table.see("Cluster", "c1", withControlPlane);
    play();
  }

  private Secret secret(String name) {
    return (Secret) table.objects().get("Secret/" + name);
  }

  private List<String> reported() {
    return table.views(ControlPlaneMachinesObserved.class).stream()
        .flatMap(told -> told.getMachines().stream())
        .map(MachineReport::getName)
        .toList();
  }

  private void play() {
    new FixedPoint(
            cluster.actors().entrySet().stream()
                .filter(actor -> !actor.getKey().equals("time"))
                .map(actor -> new FixedPoint.Actor(actor.getKey(), actor.getValue()))
                .toList(),
            () -> {},
            5_000)
        .run(1);
  }
}
