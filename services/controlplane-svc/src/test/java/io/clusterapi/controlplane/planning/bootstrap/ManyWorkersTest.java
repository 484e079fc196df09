package io.clusterapi.controlplane.planning.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.config.ControlPlaneService;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.events.Act;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.events.Owner;
import io.clusterapi.events.PrepareBootstrap;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.plan.Controller.Gone;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.runtime.TestCluster;
import io.clusterapi.loop.runtime.Work;
import io.clusterapi.model.bootstrap.KubeadmConfig;
import io.clusterapi.model.bootstrap.KubeadmConfigStatus;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ManyWorkersTest {
  @Test
  void aWorkerThatComesOrGoesPlansAndReadsNoOtherWorker() {
    assertThat(comeAndGo(60)).isEqualTo(comeAndGo(20));
  }

  @Test
  void theDataOfOneMachinePlansNoOtherThatWaitsForItsOwn() {
    Secret data = new Secret();
    data.setMetadata(
        new ObjectMetaBuilder()
            .withName("other")
            .withOwnerReferences(Metadata.controllerReference(config("other")))
            .build());

    assertThat(new KubeadmConfigController().isAffectedBy(config("m"), data)).isFalse();
    assertThat(new KubeadmConfigController().isAffectedBy(config("other"), data)).isTrue();
  }

  @Test
  void aRequestForACloneAdoptsTheConfigurationThatHasItsName() {
    TestCluster cluster = cluster();
    cluster.put(config("m"));

    cluster.apply(prepare("m", cluster));

    assertThat(cluster.named(KubeadmConfig.class, "m")).isPresent();
  }

  private static Work comeAndGo(int workers) {
    TestCluster cluster = cluster();
    for (int number = 0; number < workers; number++) {
      String name = "m-" + number;
      KubeadmConfig config = config(name);
      Metadata.setLabel(config, Labels.CLUSTER, "c1");
      Metadata.setAnnotation(config, Labels.CLONED_FROM_NAME, "workers");
      config.setStatus(new KubeadmConfigStatus());
      config.getStatus().initialization = new KubeadmConfigStatus.Initialization();
      config.getStatus().initialization.dataSecretCreated = true;
      cluster.put(config);
      cluster.publish(machine(name));
    }
    cluster.reconcile();
    cluster.reconcile();
    // The first worker builds the indexes.
    comeAndGo("first", cluster);
    Work work = cluster.count(() -> comeAndGo("second", cluster));
    assertThat(cluster.faults()).isEmpty();
    assertThat(work.plans()).isPositive();
    return work;
  }

  private static void comeAndGo(String name, TestCluster cluster) {
    MachineDesired machine = machine(name);
    cluster.publish(machine);
    cluster.reconcile(List.of(), List.of(machine), Set.of(), false);
    cluster.apply(prepare(name, cluster));
    cluster.retract(MachineDesired.class, "Machine", name);
    cluster.reconcile(
        List.of(), List.of(new Gone("MachineDesired", "Machine", name)), Set.of(), false);
  }

  private static TestCluster cluster() {
    TestCluster cluster = new TestCluster(new ControlPlaneService(), "default", "c1");
    cluster.publish(ClusterDesired.newBuilder().setMeta(meta("Cluster", "c1")).build());
    return cluster;
  }

  private static Effect prepare(String name, TestCluster cluster) {
    PrepareBootstrap command =
        PrepareBootstrap.newBuilder()
            .setId(name)
            .setAct(Act.newBuilder().setReason("Test").setMessage("a test").build())
            .setNamespace("default")
            .setCluster("c1")
            .setName(name)
            .setOwner(
                Owner.newBuilder()
                    .setApiVersion("cluster.x-k8s.io/v1beta2")
                    .setKind("Machine")
                    .setName(name)
                    .setUid("uid-" + name)
                    .setController(true)
                    .build())
            .setTemplate(reference("KubeadmConfigTemplate", "workers"))
            .setVersion("v1.34.0")
            .build();
    return new BootstrapCommands.Prepare().apply(command, cluster).getFirst();
  }

  private static KubeadmConfig config(String name) {
    KubeadmConfig config = new KubeadmConfig();
    config.setMetadata(new ObjectMetaBuilder().withName(name).withUid("config-" + name).build());
    return config;
  }

  private static MachineDesired machine(String name) {
    Meta meta = meta("Machine", name);
    meta.setAnnotations(Map.of(ConfigAdoption.TEMPLATE, "workers"));
    return MachineDesired.newBuilder()
        .setMeta(meta)
        .setBootstrapRef(reference("KubeadmConfig", name))
        .build();
  }

  private static Reference reference(String kind, String name) {
    return Reference.newBuilder()
        .setApiGroup("bootstrap.cluster.x-k8s.io")
        .setKind(kind)
        .setName(name)
        .build();
  }

  private static Meta meta(String kind, String name) {
    return Meta.newBuilder()
        .setApiVersion("cluster.x-k8s.io/v1beta2")
        .setKind(kind)
        .setNamespace("default")
        .setName(name)
        .setUid("uid-" + name)
        .setCluster("c1")
        .setResourceVersion(1)
        .setCreatedAt(Instant.EPOCH)
        .build();
  }
}
