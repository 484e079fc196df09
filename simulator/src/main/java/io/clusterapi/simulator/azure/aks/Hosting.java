package io.clusterapi.simulator.azure.aks;

import static io.clusterapi.simulator.cloud.Documents.items;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.azure.ArmCall;
import io.clusterapi.simulator.azure.ArmId;
import io.clusterapi.simulator.azure.AzureCloud;
import io.clusterapi.simulator.azure.AzureType;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.World;
import io.clusterapi.simulator.machine.HostedCluster;
import io.clusterapi.simulator.machine.Machine;
import io.clusterapi.simulator.machine.MachineRegistry;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Runs the Kubernetes API of each cluster, and the kubelet of each machine. */
final class Hosting {
  /** The hidden field with the version that an API server or a kubelet runs. */
  static final String VERSION = "version";

  private static final String NETWORK_PLUGIN =
      """
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: azure-cns, namespace: kube-system}
      spec:
        selector: {matchLabels: {k8s-app: azure-cns}}
        template:
          metadata: {labels: {k8s-app: azure-cns}}
          spec:
            hostNetwork: true
            tolerations: [{operator: Exists}]
            containers:
            - name: cns
              image: aks/azure-cns
              volumeMounts: [{name: cni, mountPath: /etc/cni/net.d}]
            volumes: [{name: cni, hostPath: {path: /etc/cni/net.d}}]
      """;

  private final World world;
  private final MachineRegistry registry;

  Hosting(World world, MachineRegistry registry) {
    this.world = world;
    this.registry = registry;
  }

  static String endpoint(Resource cluster) {
    return cluster.secret("host") + ":" + cluster.secret("port");
  }

  static boolean isServed(Resource cluster) {
    return cluster.hidden().has(VERSION);
  }

  private static boolean hasPlugin(Resource cluster) {
    return !NetworkProfile.plugin(Fields.of(cluster).path("networkProfile")).equals("none");
  }

  /** Starts, changes or ends a cluster or a machine after the commit. */
  void follow(ArmCall call, Resource resource) {
    call.transaction().afterCommit(() -> follow(resource));
  }

  // Under the world's lock, so that a later state or the deletion is never overtaken.
  void follow(Resource resource) {
    world.read(view -> {
      ArmCall call = ArmCall.on(resource, view);
      Optional<Resource> present =
          view.find(resource.key()).filter(found -> found.sequence() == resource.sequence());
      if (call.id().is(AzureType.AKS_CLUSTER.arm())) {
        present
            .filter(Hosting::isServed)
            .ifPresentOrElse(this::serve, () -> registry.unhost(endpoint(resource)));
      } else {
        present.ifPresentOrElse(
            machine -> run(call, machine), () -> registry.destroy(resource.secret("vmId")));
      }
      return null;
    });
  }

  private void serve(Resource cluster) {
    registry.host(
        new HostedCluster(
            cluster.text("name"),
            cluster.secret("host"),
            cluster.hidden().path("port").asInt(),
            "v" + cluster.secret(VERSION),
            Fields.of(cluster).at("/networkProfile/serviceCidr").asText(),
            cluster.secret("authority"),
            cluster.secret("authorityKey"),
            new HostedCluster.Addons(
                "aks", true, hasPlugin(cluster) ? Optional.of(NETWORK_PLUGIN) : Optional.empty()),
            Fields.isStopped(Fields.of(cluster)),
            Set.of(),
            new Access(cluster, world.clock())));
  }

  private void run(ArmCall call, Resource stored) {
    Resource pool = call.parent();
    Resource cluster = ArmCall.on(pool, call.view()).parent();
    ArmId host = ArmId.parse(Fields.of(stored).path("resourceId").asText());
    Machine machine =
        new Machine(
            stored.secret("vmId"),
            AzureCloud.CLOUD,
            host.providerId(),
            stored.text("name"),
            stored.text("location"),
            stored.secret("zone"),
            stored.secret("privateIp"),
            Optional.empty(),
            "v" + stored.secret(VERSION),
            Fields.of(pool).path("vmSize").asText(),
            registry.filesOf(stored.secret("vmId")));
    registry.enrol(
        endpoint(cluster),
        new HostedCluster.Worker(
            machine,
            labels(cluster, pool, machine),
            items(Fields.of(pool).path("nodeTaints")).map(JsonNode::asText).toList()));
  }

  private static Map<String, String> labels(Resource cluster, Resource pool, Machine machine) {
    JsonNode properties = Fields.of(pool);
    Map<String, String> labels = new TreeMap<>();
    properties
        .path("nodeLabels")
        .properties()
        .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
    String system = properties.path("osType").asText().toLowerCase(Locale.ROOT);
    String group = Fields.of(cluster).path("nodeResourceGroup").asText();
    labels.put("agentpool", pool.text("name"));
    labels.put("kubernetes.azure.com/agentpool", pool.text("name"));
    labels.put(
        "kubernetes.azure.com/cluster",
        group.substring(0, Math.min(63, group.length())).replaceFirst("\\P{Alnum}+$", ""));
    labels.put(
        "kubernetes.azure.com/mode", properties.path("mode").asText().toLowerCase(Locale.ROOT));
    labels.put("kubernetes.azure.com/role", "agent");
    labels.put("kubernetes.azure.com/os-sku", properties.path("osSKU").asText());
    labels.put(
        "kubernetes.azure.com/node-image-version", properties.path("nodeImageVersion").asText());
    labels.put("kubernetes.io/os", system);
    labels.put("beta.kubernetes.io/os", system);
    labels.put("node.kubernetes.io/instance-type", machine.instanceType());
    labels.put("topology.kubernetes.io/region", machine.region());
    labels.put(
        "topology.kubernetes.io/zone",
        machine.zone().isEmpty() ? "0" : machine.region() + "-" + machine.zone());
    if (!hasPlugin(cluster)) {
      labels.put("simulator.clusterapi.io/strict", "true");
    }
    return labels;
  }
}
