package io.clusterapi.cluster.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.cluster.operation.TopologyThreads;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.admission.AdmissionRefused;
import io.clusterapi.model.admission.core.RunningNetwork;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.workload.api.KubeconfigServer;
import io.fabric8.kubernetes.api.model.Secret;
import io.smallrye.mutiny.Uni;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Checks a new endpoint of a Cluster whose kubeadm-config has not been read. The kubeconfig of a
 * reachable cluster proves one endpoint, which is also the target of a revert (ADR 0093).
 */
record UnverifiedEndpoint(ServiceClient objects, TopologyThreads threads) {
  private static final String FIELD = "spec.controlPlaneEndpoint";

  Uni<Void> check(ObjectNode cluster, ObjectNode old) {
    Optional<String> endpoint = RunningNetwork.findUnverifiedEndpoint(cluster, old);
    if (endpoint.isEmpty()) {
      return Uni.createFrom().voidItem();
    }
    String namespace = old.at("/metadata/namespace").asText();
    String name = old.at("/metadata/name").asText();
    return objects
        .secret(namespace, name + "-kubeconfig")
        .onFailure()
        .transform(_ ->
            ApiFailure.unavailable(
                1, "cannot check " + FIELD + ", because the kubeconfig cannot be read; try again"))
        .chain(secret -> threads.run(namespace, () -> isServerOf(secret, endpoint.get())))
        .invoke(works -> {
          if (!works) {
            throw rejection(name, endpoint.get());
          }
        })
        .replaceWithVoid();
  }

  private static boolean isServerOf(Optional<Secret> kubeconfig, String endpoint) {
    return kubeconfig
        .map(Secret::getData)
        .map(data -> data.get("value"))
        .map(value -> new String(Base64.getDecoder().decode(value), UTF_8))
        .flatMap(KubeconfigServer::endpointOf)
        .filter(endpoint::equalsIgnoreCase)
        .isPresent();
  }

  private static AdmissionRefused rejection(String cluster, String endpoint) {
    String detail =
        ("the cluster is already running, and the management plane cannot verify yet that new"
                + " Machines could join through this endpoint: use the server address from Secret"
                + " %s-kubeconfig, or try again when the Cluster's status.kubeadm is set")
            .formatted(cluster);
    return new AdmissionRefused(
        Kinds.of(Cluster.class),
        cluster,
        AdmissionRefused.Reason.INVALID,
        List.of(FieldError.invalid(FIELD, endpoint, detail)));
  }
}
