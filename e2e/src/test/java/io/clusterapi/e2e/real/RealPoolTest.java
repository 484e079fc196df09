package io.clusterapi.e2e.real;

import static io.clusterapi.e2e.real.RealCluster.NAMESPACE;
import static io.clusterapi.e2e.real.RealCluster.condition;
import static io.clusterapi.e2e.real.RealCluster.is;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A pool of two real nodes rolls under a PodDisruptionBudget, and its Service always answers. */
@Tag("long")
@Tag("real")
class RealPoolTest {
  private static final String VERSION = "v1.34.3";
  private static final int NODE_PORT = 30080;

  /** Longer than the pause between two evictions. */
  private static final Duration HELD = Duration.ofSeconds(25);

  private static final String POOL =
      """
      apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachinePool
      metadata: {name: demo-mp-0, namespace: default}
      spec:
        clusterName: demo
        replicas: 2
        template:
          spec:
            clusterName: demo
            version: %s
            bootstrap:
              configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfig, name: demo-mp-0}
            infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DevMachinePool, name: demo-mp-0}
      ---
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: DevMachinePool
      metadata: {name: demo-mp-0, namespace: default}
      spec: {backend: {docker: {}}}
      ---
      apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
      kind: KubeadmConfig
      metadata: {name: demo-mp-0, namespace: default}
      spec: {joinConfiguration: {nodeRegistration: {name: "{{ v1.local_hostname }}"}}}
      """
          .formatted(VERSION);

  /** A Pod that is told to end goes on answering until kube-proxy has dropped it. */
  private static final String SHOP =
      """
      apiVersion: v1
      kind: Service
      metadata: {name: shop, namespace: default}
      spec: {type: NodePort, selector: {app: shop}, ports: [{port: 8080, nodePort: %d}]}
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: keep-shop, namespace: default}
      spec: {minAvailable: 2, selector: {matchLabels: {app: shop}}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop, namespace: default}
      spec:
        replicas: 2
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            terminationGracePeriodSeconds: 10
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: shop}}}
            containers:
            - name: web
              image: busybox:1.35.0
              command: [sh, -c, 'hostname >/www/index.html; httpd -p 8080 -h /www; exec sleep 9999']
              readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2, timeoutSeconds: 5}
              volumeMounts: [{name: www, mountPath: /www}]
            volumes: [{name: www, emptyDir: {}}]
      """
          .formatted(NODE_PORT);

  private final List<String> answers = new CopyOnWriteArrayList<>();
  private final List<String> failures = new CopyOnWriteArrayList<>();

  @Test
  @Timeout(value = 40, unit = TimeUnit.MINUTES)
  void aChangedKubeadmConfigRollsThePoolAndNoRequestFails() throws Exception {
    ScheduledExecutorService caller = Executors.newSingleThreadScheduledExecutor();
    try (RealCluster cluster = new RealCluster("real-pool-")) {
      cluster.quickstart("--kubernetes-version", VERSION, "--worker-machine-count", "0");
      RealCluster.apply(cluster.api(), POOL);
      cluster.until("the pool has two ready Machines", () -> isReady(cluster));
      List<String> old = nodesOfPool(cluster);
      RealCluster.apply(cluster.workload(), SHOP);
      cluster.until("each has a Pod", () -> nodesOfShop(cluster).equals(old));
      InetSocketAddress shop = new InetSocketAddress(controlPlaneAddress(cluster), NODE_PORT);
      cluster.until("both Pods answer", () -> !fetch(shop).equals(fetch(shop)));

      var calls = caller.scheduleWithFixedDelay(() -> call(shop), 0, 200, TimeUnit.MILLISECONDS);
      roll(cluster, old);
      assertThat(calls.cancel(false)).as("the calls went on until the end").isTrue();

      System.out.printf(
          "%d requests were answered by %d Pods, %d failed%n",
          answers.size(), Set.copyOf(answers).size(), failures.size());
      assertThat(failures).isEmpty();
      assertThat(Set.copyOf(answers)).as("the Pods that answered").hasSizeGreaterThan(2);
      cluster.deleteAndCheck();
    } finally {
      caller.shutdownNow();
    }
  }

  /** The budget first allows no eviction, and then one at a time. */
  private static void roll(RealCluster cluster, List<String> old) {
    cluster.patch(
        "bootstrap.cluster.x-k8s.io/v1beta2",
        "KubeadmConfig",
        "demo-mp-0",
        "spec: {preKubeadmCommands: [echo changed]}");
    cluster.until(
        "a drain names the budget",
        () ->
            machines(cluster).stream()
                .anyMatch(one -> condition(one, "Deleting").toString().contains("keep-shop")));
    await("the Pods stay")
        .during(HELD)
        .atMost(HELD.multipliedBy(2))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> nodesOfShop(cluster).equals(old));

    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("spec").put("minAvailable", 1);
    cluster.workload().patch("policy/v1", "PodDisruptionBudget", NAMESPACE, "keep-shop", patch);
    cluster.until(
        "both nodes are replaced",
        () ->
            isReady(cluster)
                && Collections.disjoint(nodesOfPool(cluster), old)
                && nodesOfShop(cluster).equals(nodesOfPool(cluster)));
  }

  private void call(InetSocketAddress shop) {
    try {
      answers.add(fetch(shop));
    } catch (IOException e) {
      failures.add(Instant.now() + " " + e);
    }
  }

  /** The name of the Pod that answers. Each call has a connection of its own, and no second try. */
  private static String fetch(InetSocketAddress shop) throws IOException {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(shop, 5000);
      socket.setSoTimeout(5000);
      socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.UTF_8));
      String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (!answer.contains(" 200 ") || !answer.contains("shop-")) {
        throw new IOException("the answer is: " + answer);
      }
      return answer.substring(answer.indexOf("shop-")).strip();
    }
  }

  private static String controlPlaneAddress(RealCluster cluster) {
    return cluster
        .controlPlane()
        .getFirst()
        .at("/status/addresses")
        .valueStream()
        .filter(address -> address.path("type").asText().equals("InternalIP"))
        .map(address -> address.path("address").asText())
        .findFirst()
        .orElseThrow();
  }

  private static List<ObjectNode> machines(RealCluster cluster) {
    return cluster.machines("cluster.x-k8s.io/pool-name=demo-mp-0");
  }

  private static boolean isReady(RealCluster cluster) {
    List<ObjectNode> machines = machines(cluster);
    return machines.size() == 2
        && machines.stream().allMatch(one -> is(one, "Ready") && is(one, "UpToDate"))
        && cluster.nodes().size() == 3;
  }

  private static List<String> nodesOfPool(RealCluster cluster) {
    return texts(machines(cluster), "/status/nodeRef/name");
  }

  /** The Nodes of the ready Pods that are not ending. */
  private static List<String> nodesOfShop(RealCluster cluster) {
    return texts(
        cluster.workload().list("v1", "Pod", NAMESPACE, "app=shop").items().stream()
            .filter(pod -> is(pod, "Ready") && !pod.path("metadata").has("deletionTimestamp"))
            .toList(),
        "/spec/nodeName");
  }

  private static List<String> texts(List<? extends JsonNode> objects, String pointer) {
    return objects.stream().map(object -> object.at(pointer).asText()).sorted().toList();
  }
}
