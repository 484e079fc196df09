package io.clusterapi.simulator.workload;

import static io.clusterapi.embedded.test.Patience.CALL_TIMEOUT;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.machine.Machine;
import io.clusterapi.simulator.workload.store.Json;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Where the Pods of a simulated cluster run, and how they end. */
class WorkloadPodsTest extends OnWorkloadCluster {

  @Test
  void evictionHonoursTheDisruptionBudgetAndDrainMovesPods() throws IOException {
    Machine one = worker(4);
    deploy(1);
    await()
        .untilAsserted(() ->
            assertThat(
                    client
                        .apps()
                        .deployments()
                        .inNamespace("app")
                        .withName("web")
                        .get()
                        .getStatus()
                        .getReadyReplicas())
                .isEqualTo(1));
    String pod = pods().getFirst().getMetadata().getName();
    // The client turns the answer 429 into false and any other refusal into an exception.
    assertThat(client.pods().inNamespace("app").withName(pod).evict()).isFalse();
    Machine two = worker(5);
    Kubectl kubectl = new Kubectl(folder, cloud.kubeconfig());
    kubectl.output("-n", "app", "scale", "deployment/web", "--replicas=2");
    kubectl.output(
        "-n",
        "app",
        "rollout",
        "status",
        "deployment/web",
        "--timeout=" + CALL_TIMEOUT.toSeconds() + "s");
    assertThat(
            kubectl.output(
                "drain",
                one.hostname(),
                "--ignore-daemonsets",
                "--force",
                "--timeout=" + CALL_TIMEOUT.toSeconds() + "s"))
        .contains("drained");
    await()
        .untilAsserted(() ->
            assertThat(pods())
                .hasSize(2)
                .allMatch(p -> two.hostname().equals(p.getSpec().getNodeName())));
    assertThat(kubectl.output("get", "nodes")).contains("Ready,SchedulingDisabled");
  }

  @Test
  void anEvictedPodWithAFinalizerEndsAndSaysWhy() {
    String node = worker(4).hostname();
    var pod =
        client
            .pods()
            .inNamespace("default")
            .resource(
                new PodBuilder()
                    .withNewMetadata()
                    .withName("held")
                    .withFinalizers("example.com/hold")
                    .endMetadata()
                    .withNewSpec()
                    .withNodeName(node)
                    .addNewContainer()
                    .withName("c")
                    .withImage("web:1")
                    .endContainer()
                    .endSpec()
                    .build());
    pod.create();
    await().until(() -> ready(pod.get()));
    assertThat(pod.evict()).isTrue();
    assertThat(pod.get().getStatus().getConditions())
        .extracting(c -> c.getType() + " " + c.getStatus() + " " + c.getReason())
        .contains("DisruptionTarget True EvictionByEvictionAPI");
    await().until(() -> pod.get().getStatus().getPhase().equals("Succeeded"));
    assertThat(ready(pod.get())).isFalse();
    pod.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"finalizers\":[]}}");
    await().until(() -> pod.get() == null);
  }

  @Test
  void aNewEtcdMemberRunsTheImageThatKubeadmIsConfiguredWith() {
    await().until(() -> etcdImages().size() == 1);
    client
        .configMaps()
        .inNamespace("kube-system")
        .withName("kubeadm-config")
        .edit(map -> {
          ObjectNode config = Json.template(map.getData().get("ClusterConfiguration"));
          Json.child(Json.child(config, "etcd"), "local")
              .put("imageRepository", "example.org/images")
              .put("imageTag", "3.6.6-0");
          map.getData().put("ClusterConfiguration", Json.yaml(config));
          return map;
        });
    cloud.joinControlPlane(2);
    await().until(() -> etcdImages().size() == 2);
    assertThat(etcdImages())
        .containsExactly("registry.k8s.io/etcd:3.5.21-0", "example.org/images/etcd:3.6.6-0");
  }

  private List<String> etcdImages() {
    return client.pods().inAnyNamespace().withLabel("component", "etcd").list().getItems().stream()
        .map(pod -> pod.getSpec().getContainers().getFirst().getImage())
        .toList();
  }

  @Test
  void podsOfAMachineThatIsOffAreNotReadyAndWaitForIt() {
    Machine one = worker(4);
    deploy(1);
    await().untilAsserted(() -> assertThat(ready(pods().getFirst())).isTrue());
    cloud.powerOff(one);
    await().untilAsserted(() -> assertThat(ready(pods().getFirst())).isFalse());
    client.pods().inNamespace("app").withName(pods().getFirst().getMetadata().getName()).delete();
    assertThat(pods()).anyMatch(pod -> pod.getMetadata().getDeletionTimestamp() != null);
    cloud.powerOn(one);
    await().untilAsserted(() -> assertThat(pods()).hasSize(1).allMatch(OnWorkloadCluster::ready));
  }
}
