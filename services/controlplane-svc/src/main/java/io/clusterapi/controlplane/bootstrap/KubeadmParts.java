package io.clusterapi.controlplane.bootstrap;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.bootstrap.Arg;
import io.clusterapi.model.bootstrap.ClusterConfiguration.HostPathMount;
import io.clusterapi.model.bootstrap.LocalAPIEndpoint;
import io.clusterapi.model.bootstrap.NodeRegistrationOptions;
import io.clusterapi.model.bootstrap.Patches;
import io.clusterapi.model.bootstrap.Timeouts;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Taint;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * Builds the parts that kubeadm's three configuration kinds share, in one API version. A field that
 * this version cannot express is refused; otherwise it would be dropped silently.
 */
final class KubeadmParts {
  private final KubeadmApi api;
  private final String kubernetesVersion;

  KubeadmParts(String kubernetesVersion) {
    this.api = KubeadmApi.of(kubernetesVersion);
    this.kubernetesVersion = kubernetesVersion;
  }

  KubeadmApi api() {
    return api;
  }

  ObjectNode kind(String kind) {
    return Fields.object().put("apiVersion", api.apiVersion()).put("kind", kind);
  }

  /** Refuses a field that is set and that v1beta3 lacks. */
  void requireV1beta4(Object value, String field) {
    if (value != null && api == KubeadmApi.V1BETA3) {
      throw new BootstrapException(
          field
              + ": needs Kubernetes v1.31 or newer, but the Machine has "
              + kubernetesVersion
              + "; remove the field, or upgrade Kubernetes");
    }
  }

  /** Writes the arguments as a map before v1beta4, and as a list since. */
  void putArgs(ObjectNode target, String field, List<Arg> args) {
    if (args == null || args.isEmpty()) {
      return;
    }
    if (api == KubeadmApi.V1BETA3) {
      ObjectNode map = target.putObject(field);
      TreeMap<String, String> sorted = new TreeMap<>();
      args.forEach(arg -> sorted.put(arg.name, arg.value == null ? "" : arg.value));
      sorted.forEach(map::put);
      return;
    }
    ArrayNode list = target.putArray(field);
    for (Arg arg : args) {
      list.addObject().put("name", arg.name).put("value", arg.value == null ? "" : arg.value);
    }
  }

  void putVolumes(ObjectNode target, List<HostPathMount> volumes) {
    if (volumes == null || volumes.isEmpty()) {
      return;
    }
    ArrayNode list = target.putArray("extraVolumes");
    for (HostPathMount volume : volumes) {
      ObjectNode entry = list.addObject();
      entry.put("name", volume.name);
      entry.put("hostPath", volume.hostPath);
      entry.put("mountPath", volume.mountPath);
      Fields.put(entry, "readOnly", volume.readOnly);
      Fields.put(entry, "pathType", volume.pathType);
    }
  }

  void putEnvironment(ObjectNode target, List<EnvVar> variables, String owner) {
    if (variables == null || variables.isEmpty()) {
      return;
    }
    requireV1beta4(variables, owner + ".extraEnvs");
    target.set("extraEnvs", Mapper.json().valueToTree(variables));
  }

  ObjectNode nodeRegistration(NodeRegistrationOptions options, String owner) {
    ObjectNode node = Fields.object();
    if (options == null) {
      return node;
    }
    requireV1beta4(options.imagePullSerial, owner + ".nodeRegistration.imagePullSerial");
    Fields.put(node, "name", options.name);
    Fields.put(node, "criSocket", options.criSocket);
    putTaints(node, options.taints);
    putArgs(node, "kubeletExtraArgs", options.kubeletExtraArgs);
    Fields.put(node, "ignorePreflightErrors", options.ignorePreflightErrors);
    Fields.put(node, "imagePullPolicy", options.imagePullPolicy);
    Fields.put(node, "imagePullSerial", options.imagePullSerial);
    return node;
  }

  /**
   * Keeps the difference between null, which lets kubeadm taint control-plane Nodes, and an empty
   * list.
   */
  static void putTaints(ObjectNode node, List<Taint> taints) {
    if (taints == null) {
      return;
    }
    ArrayNode list = node.putArray("taints");
    for (Taint taint : taints) {
      ObjectNode entry = list.addObject().put("key", taint.getKey());
      Fields.put(entry, "value", taint.getValue());
      entry.put("effect", taint.getEffect());
    }
  }

  static ObjectNode endpoint(LocalAPIEndpoint endpoint) {
    ObjectNode node = Fields.object();
    if (endpoint != null) {
      Fields.put(node, "advertiseAddress", endpoint.advertiseAddress);
      Fields.put(node, "bindPort", endpoint.bindPort);
    }
    return node;
  }

  static ObjectNode patches(Patches patches) {
    ObjectNode node = Fields.object();
    if (patches != null) {
      Fields.put(node, "directory", patches.directory);
    }
    return node;
  }

  /**
   * @param elsewhere field names of the timeouts that v1beta3 keeps in another place
   */
  ObjectNode timeouts(Timeouts timeouts, String owner, Set<String> elsewhere) {
    ObjectNode node = Fields.object();
    if (timeouts == null) {
      return node;
    }
    putTimeout(
        node,
        owner,
        elsewhere,
        "controlPlaneComponentHealthCheck",
        timeouts.controlPlaneComponentHealthCheckSeconds);
    putTimeout(node, owner, elsewhere, "kubeletHealthCheck", timeouts.kubeletHealthCheckSeconds);
    putTimeout(node, owner, elsewhere, "kubernetesAPICall", timeouts.kubernetesAPICallSeconds);
    putTimeout(node, owner, elsewhere, "etcdAPICall", timeouts.etcdAPICallSeconds);
    putTimeout(node, owner, elsewhere, "tlsBootstrap", timeouts.tlsBootstrapSeconds);
    putTimeout(node, owner, elsewhere, "discovery", timeouts.discoverySeconds);
    return api == KubeadmApi.V1BETA3 ? Fields.object() : node;
  }

  private void putTimeout(
      ObjectNode node, String owner, Set<String> elsewhere, String field, Integer seconds) {
    if (!elsewhere.contains(field)) {
      requireV1beta4(seconds, owner + ".timeouts." + field + "Seconds");
    }
    Fields.putSeconds(node, field, seconds);
  }
}
