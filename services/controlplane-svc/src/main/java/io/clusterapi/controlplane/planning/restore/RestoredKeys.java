package io.clusterapi.controlplane.planning.restore;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.pki.KeyGenerations;
import io.clusterapi.controlplane.planning.cluster.Requests;
import io.clusterapi.controlplane.planning.state.Rotations;
import io.clusterapi.model.operations.EtcdRestoreSpec;
import java.util.Map;

/** Tells a restore's operations what the control plane knows about its keys. */
final class RestoredKeys {
  private RestoredKeys() {}

  static ObjectNode describe(ObjectNode request, RestoreScope scope) {
    request.set("controlPlane", Requests.of(scope.cluster(), scope.controlPlane()));
    ArrayNode known = request.putArray("knownSigners");
    ObjectNode inUse = request.putObject("signersInUse");
    find(scope)
        .forEach((suffix, key) -> {
          key.known().forEach(known::add);
          key.inUse().forEach(inUse.putArray(suffix)::add);
        });
    EtcdRestoreSpec spec = scope.object().getSpec();
    return request
        .put("allowRetiredKeys", Boolean.TRUE.equals(spec.allowRetiredKeys))
        .put("originalClusterUID", spec.originalClusterUID);
  }

  static boolean wereRotated(RestoreScope scope) {
    return !find(scope).isEmpty();
  }

  private static Map<String, KeyGenerations> find(RestoreScope scope) {
    return Rotations.followKeys(scope.controlPlaneMemory(), scope.snapshot());
  }
}
