package io.clusterapi.e2e.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.e2e.stack.TestExtension;
import io.clusterapi.e2e.stack.TestUpdater;
import java.io.IOException;
import java.util.List;

/**
 * An update in place of the only worker. The extension writes a file to the node through a Pod.
 * Another Pod has run there since before, and becomes ready when it sees the file.
 */
final class InPlaceDrill {
  private static final String NAMESPACE = RealCluster.NAMESPACE;

  private static final String POD =
"""
apiVersion: v1
kind: Pod
metadata: {name: %s, namespace: default}
spec:
  nodeName: %s
  restartPolicy: Never
  terminationGracePeriodSeconds: 0
  volumes: [{name: host, hostPath: {path: /etc/greeting, type: DirectoryOrCreate}}]
  containers:
  - name: main
    image: busybox:1.35.0
    command: [sh, -c, '%s']
    volumeMounts: [{name: host, mountPath: /etc/greeting}]
    readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
""";

  private InPlaceDrill() {}

  static void run(RealCluster cluster) throws IOException {
    JsonNode before = cluster.workers().getFirst();
    String node = before.at("/status/nodeRef/name").asText();
    RealCluster.apply(
        cluster.workload(),
        POD.formatted(
            "witness",
            node,
            "until grep -qs hello %s; do sleep 1; done; httpd -f -p 8080"
                .formatted(TestUpdater.FILE)));
    cluster.until("the witness runs", () -> hasPhase(cluster, "witness", "Running"));
    JsonNode witness = pod(cluster, "witness");
    assertThat(RealCluster.is(witness, "Ready")).isFalse();

    try (TestExtension extension = TestUpdater.covering("files")) {
      extension.on(
          "UpdateMachine",
          (request, answer) -> {
            // The hook is called until the Pod has ended, and the spec of a Pod cannot be applied
            // twice.
            if (cluster.workload().get("v1", "Pod", NAMESPACE, "updater").isEmpty()) {
              RealCluster.apply(
                  cluster.workload(),
                  POD.formatted(
                      "updater",
                      node,
                      "echo %s > %s".formatted(TestUpdater.readFile(request), TestUpdater.FILE)));
            }
            answer.put("retryAfterSeconds", hasPhase(cluster, "updater", "Succeeded") ? 0 : 1);
          });
      TestUpdater.register(cluster.api(), "files", extension, NAMESPACE);
      TestUpdater.addFile(
          cluster.api(),
          NAMESPACE,
          before.at("/metadata/labels").path("cluster.x-k8s.io/deployment-name").asText(),
          "hello");
      cluster.until(
          "the node has the file, or is being replaced",
          () -> cluster.workers().size() > 1 || RealCluster.is(pod(cluster, "witness"), "Ready"));
      assertThat(cluster.workers()).hasSize(1);
      cluster.until(
          "the update has ended", () -> RealCluster.is(cluster.workers().getFirst(), "UpToDate"));
    } finally {
      cluster.api().delete(TestUpdater.RUNTIME, "ExtensionConfig", "", "files");
    }

    assertSame(
        before,
        cluster.workers().getFirst(),
        "/metadata/uid",
        "/spec/providerID",
        "/status/nodeRef/name");
    // The witness is never restarted, so the node's container has run all the time.
    assertSame(
        witness,
        pod(cluster, "witness"),
        "/metadata/uid",
        "/status/containerStatuses/0/containerID",
        "/status/containerStatuses/0/state/running/startedAt");
    List.of("witness", "updater")
        .forEach(name -> cluster.workload().delete("v1", "Pod", NAMESPACE, name));
  }

  private static void assertSame(JsonNode before, JsonNode after, String... paths) {
    for (String path : paths) {
      assertThat(after.at(path).asText()).as(path).isNotEmpty().isEqualTo(before.at(path).asText());
    }
  }

  private static boolean hasPhase(RealCluster cluster, String name, String phase) {
    return pod(cluster, name).at("/status/phase").asText().equals(phase);
  }

  private static JsonNode pod(RealCluster cluster, String name) {
    return cluster.workload().get("v1", "Pod", NAMESPACE, name).orElseThrow();
  }
}
