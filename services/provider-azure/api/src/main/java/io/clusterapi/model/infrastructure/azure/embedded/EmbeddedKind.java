package io.clusterapi.model.infrastructure.azure.embedded;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The kinds that {@code spec.resources} may hold. Parents come before their children. */
public enum EmbeddedKind {
  RESOURCE_GROUP("ResourceGroup", Api.RESOURCES, "resourceGroups", null),
  VIRTUAL_NETWORK("VirtualNetwork", Api.NETWORK, "virtualNetworks", RESOURCE_GROUP),
  SUBNET("VirtualNetworksSubnet", Api.NETWORK, "subnets", VIRTUAL_NETWORK),
  MANAGED_CLUSTER("ManagedCluster", Api.AKS, "managedClusters", RESOURCE_GROUP),
  AGENT_POOL("ManagedClustersAgentPool", Api.AKS, "agentPools", MANAGED_CLUSTER),
  MAINTENANCE_CONFIGURATION(
      "MaintenanceConfiguration", Api.AKS, "maintenanceConfigurations", MANAGED_CLUSTER);

  private enum Api {
    RESOURCES("Resources", "2020-06-01"),
    NETWORK("Network", "2024-03-01 2020-11-01"),
    AKS("ContainerService", "2024-09-01 2023-02-01 2023-10-01 2025-08-01");

    private final String provider;

    /** The first version is that of the tables. */
    private final String versions;

    Api(String provider, String versions) {
      this.provider = provider;
      this.versions = versions;
    }
  }

  private final String kind;
  private final Api api;
  private final String collection;
  private final EmbeddedKind parent;

  EmbeddedKind(String kind, Api api, String collection, EmbeddedKind parent) {
    this.kind = kind;
    this.api = api;
    this.collection = collection;
    this.parent = parent;
  }

  public static Optional<EmbeddedKind> find(String kind) {
    return Stream.of(values()).filter(known -> known.kind.equals(kind)).findFirst();
  }

  public String kind() {
    return kind;
  }

  public String group() {
    return api.provider.toLowerCase(Locale.ROOT) + ".azure.com";
  }

  /** The operator's version whose fields the table has. */
  public String apiVersion() {
    return apiVersions().getFirst();
  }

  /** The operator's stable versions. A manifest may name any, with the fields of the first. */
  public List<String> apiVersions() {
    return Stream.of(api.versions.split(" "))
        .map(date -> group() + "/v1api" + date.replace("-", ""))
        .toList();
  }

  public Optional<EmbeddedKind> parent() {
    return Optional.ofNullable(parent);
  }

  /** Whether this is the AKS cluster or a child of it. */
  public boolean isOfAks() {
    return api == Api.AKS;
  }

  /** Such as {@code Microsoft.Network/virtualNetworks/subnets}. */
  public String armType() {
    boolean nested = parent != null && parent.api == api;
    return (nested ? parent.armType() : "Microsoft." + api.provider) + "/" + collection;
  }

  /** The version of ARM that takes the documents of this kind. */
  public String armVersion() {
    return api.versions.split(" ", 2)[0];
  }

  /**
   * @param parentId for a resource group, {@code /subscriptions/ID}
   */
  public String id(String parentId, String azureName) {
    return String.join(
        "/", parentId, parent == RESOURCE_GROUP ? "providers/" + armType() : collection, azureName);
  }

  /** The ID of a resource of this kind, with a placeholder for each name. */
  String idForm(String name) {
    return id(parent == null ? "/subscriptions/" + name : parent.idForm(name), name);
  }
}
