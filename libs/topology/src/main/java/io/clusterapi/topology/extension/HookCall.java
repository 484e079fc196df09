package io.clusterapi.topology.extension;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * A life-cycle hook that is due. It is stored as JSON with these field names.
 *
 * @param from the version before the upgrade or its step; empty unless the hook comes before one
 * @param to the version after the upgrade or its step; empty for the hooks outside upgrades
 * @param controlPlaneUpgrades the versions that are still to come
 * @param workersUpgrades the versions that are still to come
 */
public record HookCall(
    Hook hook,
    String from,
    String to,
    List<String> controlPlaneUpgrades,
    List<String> workersUpgrades) {

  /** A call that has no versions. */
  public static HookCall of(Hook hook) {
    return new HookCall(hook, "", "", List.of(), List.of());
  }

  /** The request in upstream's format, without the settings. */
  public ObjectNode toRequest(ObjectNode cluster) {
    ObjectNode sent = cluster.deepCopy().without("status");
    SentAnnotations.trim(sent.withObjectProperty("metadata").without("managedFields"));
    ObjectNode request = hook.newRequest().set("cluster", sent);
    if (!from.isEmpty()) {
      request.put("fromKubernetesVersion", from).put("toKubernetesVersion", to);
    } else if (!to.isEmpty()) {
      request.put("kubernetesVersion", to);
    }
    controlPlaneUpgrades.forEach(version ->
        request.withArrayProperty("controlPlaneUpgrades").addObject().put("version", version));
    workersUpgrades.forEach(version ->
        request.withArrayProperty("workersUpgrades").addObject().put("version", version));
    return request;
  }
}
