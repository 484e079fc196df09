package io.clusterapi.simulator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.cloud.Ledger;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.clusterapi.simulator.workload.store.ObjectKey;
import io.clusterapi.simulator.workload.store.StoreEvent;
import java.util.Map;

/**
 * Records each deleted object of a Helm release. Creations have no entries, so these objects never
 * count as live resources, and the deletion of a whole cluster records nothing.
 */
record HelmLedger(Ledger ledger, String clusterId, String clusterName, String region) {
  void note(StoreEvent event) {
    if (event.type() != StoreEvent.Type.DELETED || event.object().pod() != null) {
      return;
    }
    JsonNode object = event.object().node();
    JsonNode annotations = object.at("/metadata/annotations");
    // A ReplicaSet inherits the annotations of its Deployment.
    if (!annotations.has("meta.helm.sh/release-name")
        || !object.at("/metadata/ownerReferences").isEmpty()) {
      return;
    }
    ObjectKey key = event.object().key();
    String release =
        annotations.path("meta.helm.sh/release-namespace").asText()
            + "/"
            + annotations.path("meta.helm.sh/release-name").asText();
    ledger.append(
        new LedgerEntry(
            0,
            null,
            "workload",
            clusterId,
            region,
            "helm-object",
            object.at("/metadata/uid").asText(),
            object.path("kind").asText()
                + " "
                + (key.namespace().isEmpty() ? "" : key.namespace() + "/")
                + key.name(),
            Map.of("cluster", clusterName),
            null,
            LedgerEntry.DELETE,
            Map.of("release", release)));
  }
}
