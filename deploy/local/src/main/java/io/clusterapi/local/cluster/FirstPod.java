package io.clusterapi.local.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.Watch;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Shows that a real cluster works: its network, its DNS and a Service carry a Pod's call. */
public final class FirstPod {
  private static final String DEFAULT_CLASS = "storageclass.kubernetes.io/is-default-class";
  private static final String ON_CONTROL_PLANE =
      "[{key: node-role.kubernetes.io/control-plane, operator: Exists}]";

  private final ApiClient cluster;

  public FirstPod(ApiClient cluster) {
    this.cluster = cluster;
  }

  /**
   * Starts a web server behind the Service {@code hello}, and calls it from another Pod.
   *
   * @param hasWorkers without workers, the server runs on the control plane
   * @return the server's answer; empty when none came in time
   */
  public Optional<String> startAndCall(boolean hasWorkers, Duration patience)
      throws InterruptedException {
    Bundle.read(manifest(), _ -> Optional.of(hasWorkers ? "[]" : ON_CONTROL_PLANE))
        .apply(cluster, _ -> {});
    CompletableFuture<String> answer = new CompletableFuture<>();
    try (Watch _ =
        cluster.watch(
            "v1",
            "Pod",
            "default",
            "job-name=hello-call",
            () -> {},
            event -> answerIn(event.object()).ifPresent(answer::complete))) {
      return Optional.of(answer.get(patience.toMillis(), TimeUnit.MILLISECONDS));
    } catch (TimeoutException | ExecutionException _) {
      return Optional.empty();
    }
  }

  private static Optional<String> answerIn(JsonNode pod) {
    JsonNode end = pod.at("/status/containerStatuses/0/state/terminated");
    return end.path("exitCode").asInt(-1) == 0
        ? Optional.of(end.path("message").asText().strip())
        : Optional.empty();
  }

  /**
   * The name of the cluster's default storage class.
   *
   * @throws Failure when it has none
   */
  public String defaultStorageClass() {
    return cluster.list("storage.k8s.io/v1", "StorageClass", "").items().stream()
        .map(storage -> storage.path("metadata"))
        .filter(metadata -> metadata.path("annotations").path(DEFAULT_CLASS).asBoolean())
        .map(metadata -> metadata.path("name").asText())
        .findFirst()
        .orElseThrow(() ->
            new Failure(
                "The cluster is ready, but it has no default storage class.",
                "Use a node image that has /kind/manifests/default-storage.yaml, or"
                    + " apply a StorageClass."));
  }

  private static String manifest() {
    try (InputStream in = FirstPod.class.getResourceAsStream("first-pod.yaml")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
