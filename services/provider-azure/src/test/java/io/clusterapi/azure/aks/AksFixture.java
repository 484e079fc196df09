package io.clusterapi.azure.aks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterapi.azure.AzureFixture;
import io.clusterapi.azure.WorkloadResources;
import io.clusterapi.azure.cloud.AzureCalls;
import io.clusterapi.azure.cloud.aks.AksDrivers;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.AzureTags;
import io.clusterapi.azure.planning.CredentialSecret;
import io.clusterapi.azure.planning.aks.AksParams;
import io.clusterapi.azure.planning.aks.ArmUpdate;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.infrastructure.azure.AzureASOManagedCluster;
import io.clusterapi.model.infrastructure.azure.AzureASOManagedControlPlane;
import io.clusterapi.model.infrastructure.azure.AzureASOManagedMachinePool;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedKind;
import io.clusterapi.provider.contract.LoginFixture;
import io.clusterapi.provider.contract.ManagedFixture;
import io.clusterapi.provider.contract.PretendSecrets;
import io.clusterapi.provider.contract.ProviderRun;
import io.clusterapi.provider.contract.Surroundings;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.limit.SteadyClock;
import io.clusterapi.provider.part.Account;
import io.clusterapi.simulator.Simulator;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.clusterapi.simulator.workload.WorkloadClusters;
import io.clusterapi.simulator.workload.WorkloadSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;

/** AKS for the contract suite. The simulator runs the clusters' Kubernetes APIs. */
public class AksFixture extends AzureFixture implements ManagedFixture {
  public static final String SUBSCRIPTION_ID = "00000000-0000-0000-0000-000000000001";
  public static final String VERSION = "v1.33.3";
  public static final String SECRET = "aso-credential";
  public static final Account LOGIN = new CredentialSecret("default", SECRET).in(SUBSCRIPTION_ID);
  public static final String CLUSTER_ID = ArmType.MANAGED_CLUSTER.id(SUBSCRIPTION_ID, NAME, NAME);
  public static final String CLUSTERS = "Microsoft.ContainerService/managedClusters";

  private static final YAMLMapper YAML = new YAMLMapper();

  private final Map<String, String> secret =
      new ConcurrentHashMap<>(
          Map.of(
              "AZURE_SUBSCRIPTION_ID", SUBSCRIPTION_ID,
              "AZURE_TENANT_ID", "00000000-0000-0000-0000-000000000002",
              "AZURE_CLIENT_ID", "00000000-0000-0000-0000-000000000003",
              "AZURE_CLIENT_SECRET", "simulated-password"));
  private volatile PretendSecrets store = new PretendSecrets();

  @Override
  public List<PartDriver> drivers(Surroundings around) {
    List<PartDriver> all = new ArrayList<>(super.drivers(around));
    all.addAll(
        AksDrivers.all(
            calls(),
            credentialsIn(around),
            around.secrets(),
            around.clock(),
            SteadyClock.with(around.clock())));
    return all;
  }

  @Override
  public Simulator.KubernetesFactory kubernetes() {
    return (vertx, data, endpoints, machines, ledger, time) -> {
      WorkloadClusters clusters =
          new WorkloadClusters(
              vertx, data, endpoints, ledger, time, WorkloadSettings.of(new Properties()));
      clusters.start(machines);
      return clusters;
    };
  }

  public static ObjectNode yaml(String text) {
    try {
      return (ObjectNode) YAML.readTree(text);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(text, e);
    }
  }

  /**
   * @param spec the fields in YAML, without braces
   */
  public static ObjectNode entry(EmbeddedKind kind, String name, String spec) {
    return yaml(
        "{apiVersion: %s, kind: %s, metadata: {name: %s}, spec: {%s}}"
            .formatted(kind.apiVersion(), kind.kind(), name, spec));
  }

  public static ObjectNode group() {
    return entry(EmbeddedKind.RESOURCE_GROUP, NAME, "location: westeurope");
  }

  public static ObjectNode network(String name) {
    return entry(
        EmbeddedKind.VIRTUAL_NETWORK,
        name,
        "location: westeurope, owner: {name: demo}, addressSpace: {addressPrefixes: [10.224.0.0/12]}");
  }

  public static ObjectNode subnet(String network) {
    return entry(
        EmbeddedKind.SUBNET,
        "nodes",
        "owner: {name: %s}, addressPrefix: 10.224.0.0/16".formatted(network));
  }

  public static ObjectNode cluster(String name, String more) {
    return entry(
        EmbeddedKind.MANAGED_CLUSTER,
        name,
        "location: westeurope, owner: {name: demo}, dnsPrefix: %s, identity: {type: SystemAssigned}, %s"
            .formatted(name, more));
  }

  public static ObjectNode maintenance(String cluster, String day) {
    return entry(
        EmbeddedKind.MAINTENANCE_CONFIGURATION,
        "default",
        "owner: {name: %s}, timeInWeek: [{day: %s, hourSlots: [1, 2]}]".formatted(cluster, day));
  }

  /** An admitted object with these entries. */
  public static <T extends HasMetadata> T holder(
      Class<T> type, String name, ObjectNode... entries) {
    ObjectNode tree =
        yaml(
            "{apiVersion: %s, kind: %s, metadata: {namespace: default, name: %s}}"
                .formatted(Kinds.of(type).apiVersion(), type.getSimpleName(), name));
    tree.withObjectProperty("spec").putArray("resources").addAll(List.of(entries));
    if (type == AzureASOManagedControlPlane.class) {
      tree.withObjectProperty("spec").put("version", VERSION);
    }
    return object(type, tree.toString());
  }

  public static AzureASOManagedMachinePool agentPool(String cluster, String name, String more) {
    return holder(
        AzureASOManagedMachinePool.class,
        name,
        entry(
            EmbeddedKind.AGENT_POOL,
            name,
            "azureName: %s, owner: {name: %s}, vmSize: Standard_D2s_v3, %s"
                .formatted(name.replace("-", ""), cluster, more)));
  }

  private static List<HasMetadata> declare(String name) {
    return List.of(
        holder(AzureASOManagedCluster.class, name, group(), network(name), subnet(name)),
        holder(
            AzureASOManagedControlPlane.class,
            name,
            cluster(name, "tags: {team: a}"),
            maintenance(name, "Sunday")),
        agentPool(
            name,
            "system",
            "mode: System, vnetSubnetReference: {group: network.azure.com, kind: VirtualNetworksSubnet, name: nodes}"));
  }

  @Override
  public List<HasMetadata> declared() {
    return declare(NAME);
  }

  @Override
  public List<HasMetadata> neighbor() {
    return declare(NEIGHBOR);
  }

  @Override
  public HasMetadata declarePool(String cluster, String name) {
    return agentPool(cluster, name, "mode: User");
  }

  @Override
  public String version() {
    return VERSION;
  }

  @Override
  public String conflict() {
    return "OperationNotAllowed";
  }

  @Override
  public void change(ProviderRun run) {
    run.edit(
        plane(run),
        next -> {
          next.getSpec().version = "v1.35.3";
          next.getSpec().resources = List.of(cluster(NAME, "sku: {name: Base, tier: Standard}"));
        });
    run.until("it is upgraded", () -> "v1.35.3".equals(plane(run).getStatus().version));
    settle(run);
    assertThat(run.surroundings().judge().left())
        .noneMatch(entry -> entry.type().endsWith("/maintenanceConfigurations"));
    ObjectNode found = describe();
    assertThat(found.at("/sku/tier").asText()).isEqualTo("Standard");
    assertThat(found.path("tags").has("team")).isFalse();
  }

  public static AzureASOManagedControlPlane plane(ProviderRun run) {
    return run.object(AzureASOManagedControlPlane.class, NAME);
  }

  public static void settle(ProviderRun run) {
    run.tick();
    run.until(
        "all is applied",
        () ->
            run.complaints().isEmpty()
                && run.snapshot().operations().isEmpty()
                && run.clusterParts().get(AksParams.KEY_CLUSTER).ready());
  }

  /** The cluster as Azure shows it. */
  public ObjectNode describe() {
    return AzureCalls.get(calls(), LOGIN, ArmType.MANAGED_CLUSTER, CLUSTER_ID);
  }

  /** Another client changes these values of the cluster. */
  public void changeInAzure(String values, String... removed) {
    AzureCalls.put(
        calls(),
        LOGIN,
        ArmType.MANAGED_CLUSTER,
        CLUSTER_ID,
        ArmUpdate.of(describe(), yaml(values), List.of(removed)).toString());
  }

  @Override
  public Optional<List<HasMetadata>> overFailureDomains() {
    return Optional.empty();
  }

  @Override
  public Optional<Zones> zones() {
    return Optional.empty();
  }

  @Override
  public Map<String, List<HasMetadata>> furtherFiles() {
    return Map.of();
  }

  @Override
  public boolean host(LedgerEntry entry) {
    return entry.type().endsWith("/machines") && !entry.id().contains("/system/");
  }

  @Override
  public boolean mayBeShared(String part) {
    return part.startsWith("group/") || part.startsWith("network/");
  }

  @Override
  public Optional<String> mark(LedgerEntry entry) {
    if (entry.tags().containsKey(AzureTags.PART)) {
      return super.mark(entry);
    }
    // One object may declare several groups.
    if (entry.type().endsWith("/resourceGroups")) {
      return Optional.of(entry.id());
    }

    return Optional.of(
        entry.type() + " " + entry.tags().getOrDefault(AzureTags.OWNER_UID, entry.id()));
  }

  @Override
  public List<String> quotas() {
    return List.of(CLUSTERS);
  }

  @Override
  public String hostPart() {
    return "agent-pool";
  }

  /** Sets a key of the Secret with the credentials. */
  public void setCredential(String key, String value) {
    secret.put(key, value);
    store.put("default", SECRET, secret);
  }

  @Override
  public List<LoginFixture> logins() {
    return List.of(
        new LoginFixture(
            "a Secret of the service operator",
            LOGIN.identity(),
            declared(),
            text -> setCredential("AZURE_CLIENT_SECRET", text),
            "simulated-password",
            "mistyped"));
  }

  @Override
  public void credentials(Surroundings around, boolean present) {
    store = around.secrets();
    if (present) {
      store.put("default", SECRET, secret);
    } else {
      store.remove("default", SECRET);
    }
    super.credentials(around, present);
  }

  @Override
  public List<Drift> drifts() {
    return List.of(
        new Drift(
            "a tag of the cluster",
            _ -> changeInAzure("tags: {team: b}"),
            _ -> describe().at("/tags/team").asText().equals("a")));
  }

  @Override
  public Planted plant(ProviderRun run) {
    return inNodeGroup().plantWithConsent(run, plane(run));
  }

  WorkloadResources inNodeGroup() {
    String group =
        AzureCalls.get(calls(), LOGIN, ArmType.MANAGED_CLUSTER, CLUSTER_ID)
            .at("/properties/nodeResourceGroup")
            .asText();
    return new WorkloadResources(calls(), LOGIN, group);
  }
}
