package io.clusterapi.simulator.workload;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.http.CloudApi;
import io.clusterapi.simulator.http.CloudRequest;
import io.clusterapi.simulator.http.CloudResponse;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@code GET /versions/{host:port}}: the versions that the cluster at an endpoint runs. */
public record VersionReport(WorkloadClusters clusters) implements CloudApi {
  private static final String PATH = "/versions/";

  /** A signed request is for a bucket of this name. */
  @Override
  public boolean serves(CloudRequest request) {
    return request.method().equals("GET")
        && request.path().startsWith(PATH)
        && request.query().isEmpty()
        && !request.headers().containsKey("authorization");
  }

  @Override
  public CompletionStage<CloudResponse> answer(CloudRequest request) {
    ObjectNode report = JsonNodeFactory.instance.objectNode();
    clusters
        .findAt(request.path().substring(PATH.length()))
        .ifPresent(cluster -> describe(cluster, report));
    return CompletableFuture.completedFuture(
        new CloudResponse(200, "application/json", report.toString(), Map.of()));
  }

  private static void describe(WorkloadCluster cluster, ObjectNode report) {
    cluster.hosting().ifPresent(hosted -> report.put("managedControlPlane", hosted.version()));
    ObjectNode kubelets = report.putObject("kubelets");
    cluster.hosts().stream()
        .filter(host -> host.alive() && !host.machineId().equals(HostedPlane.ID))
        .forEach(host -> kubelets.put(host.nodeName(), host.version()));
  }
}
