package io.clusterapi.simulator.workload;

import static io.clusterapi.embedded.test.Patience.CALL_TIMEOUT;

import io.clusterapi.simulator.machine.Machine;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A simulated cluster of one machine, with a client and ways to add workers and Pods. */
abstract class OnWorkloadCluster {
  @TempDir Path folder;
  TestCloud cloud;
  KubernetesClient client;

  @BeforeEach
  void start() {
    cloud = new TestCloud(folder, CALL_TIMEOUT);
    cloud.init();
    client = cloud.client();
    cloud.createToken(client, Instant.now().plusSeconds(900));
  }

  @AfterEach
  void stop() {
    client.close();
    cloud.close();
  }

  void deploy(int replicas) {
    client
        .namespaces()
        .resource(new NamespaceBuilder().withNewMetadata().withName("app").endMetadata().build())
        .create();
    client
        .apps()
        .deployments()
        .inNamespace("app")
        .resource(
            new DeploymentBuilder()
                .withNewMetadata()
                .withName("web")
                .endMetadata()
                .withNewSpec()
                .withReplicas(replicas)
                .withNewSelector()
                .addToMatchLabels("app", "web")
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .addToLabels("app", "web")
                .endMetadata()
                .withNewSpec()
                .addNewToleration()
                .withOperator("Exists")
                .endToleration()
                .withNodeSelector(Map.of("role", "worker"))
                .addNewContainer()
                .withName("web")
                .withImage("web:1")
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build())
        .create();
    client
        .policy()
        .v1()
        .podDisruptionBudget()
        .inNamespace("app")
        .resource(
            new PodDisruptionBudgetBuilder()
                .withNewMetadata()
                .withName("web")
                .endMetadata()
                .withNewSpec()
                .withMinAvailable(new IntOrString(1))
                .withNewSelector()
                .addToMatchLabels("app", "web")
                .endSelector()
                .endSpec()
                .build())
        .create();
  }

  Machine worker(int number) {
    Machine machine = cloud.joinWorker(number);
    client
        .nodes()
        .withName(machine.hostname())
        .edit(node -> {
          node.getMetadata().getLabels().put("role", "worker");
          return node;
        });
    return machine;
  }

  List<Pod> pods() {
    return client.pods().inNamespace("app").list().getItems();
  }

  static boolean ready(Pod pod) {
    return pod.getStatus().getConditions() != null
        && pod.getStatus().getConditions().stream()
            .anyMatch(c -> c.getType().equals("Ready") && c.getStatus().equals("True"));
  }
}
