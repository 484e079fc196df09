package io.clusterapi.azure.planning;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.azure.AzureCluster;
import io.clusterapi.model.infrastructure.azure.AzureClusterIdentity;
import io.clusterapi.model.infrastructure.azure.AzureMachineSpec;
import io.clusterapi.model.infrastructure.azure.NetworkSpec.SubnetSpec;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Optional;

/**
 * Builds azure.json, the configuration of the cloud provider inside the cluster. It lacks the
 * password of a service principal, which is added when the Secret is written.
 */
public final class CloudConfig {
  /** Key that tells whether machines use managed identities and so need no password. */
  public static final String MANAGED_IDENTITY = "useManagedIdentityExtension";

  /** The reason of a Secret that waits for the consent to hold the password. */
  public static final String PASSWORD_NOT_LENT = "PasswordNotLent";

  private static final int MOST_BALANCER_RULES = 250;

  private CloudConfig() {}

  /**
   * @param machine any machine made from the configuration's template
   * @param known parts of the cluster
   */
  public static ObjectNode of(
      AzureCluster cluster,
      Optional<AzureClusterIdentity> identity,
      AzureMachineSpec machine,
      Parts known) {
    boolean usersIdentity = "UserAssigned".equals(machine.identity);
    boolean managed = usersIdentity || RoleAssignment.isWanted(machine);
    Place place = new Place(cluster);
    Optional<SubnetSpec> node = place.subnet(false);
    ObjectNode config =
        Json.object(
            "cloud",
            cluster.getSpec().azureEnvironment == null
                ? "AzurePublicCloud"
                : cluster.getSpec().azureEnvironment,
            "tenantId",
            identity.map(one -> one.getSpec().tenantID).orElse(""),
            "subscriptionId",
            place.subscription(),
            "aadClientId",
            managed ? null : identity.map(one -> one.getSpec().clientID).orElse(""),
            "resourceGroup",
            place.group(),
            "securityGroupName",
            node.map(one -> one.securityGroup).map(group -> group.name).orElse(""),
            "securityGroupResourceGroup",
            usersNetwork(known) ? place.networkGroup() : place.group(),
            "location",
            place.location(),
            "vmType",
            // With "standard" the cloud controller would know no instance of a pool.
            "vmss",
            "vnetName",
            place.networkName(),
            "vnetResourceGroup",
            place.networkGroup(),
            "subnetName",
            node.map(one -> one.name).orElse(""),
            "routeTableName",
            node.map(one -> one.routeTable).map(table -> table.name).orElse(""),
            "loadBalancerSku",
            "Standard",
            "loadBalancerName",
            place.network().nodeOutboundLB == null ? "" : place.network().nodeOutboundLB.name,
            "maximumLoadBalancerRuleCount",
            MOST_BALANCER_RULES,
            "useInstanceMetadata",
            true);
    if (place.isInEdgeZone()) {
      config.put("extendedLocationType", cluster.getSpec().extendedLocation.type);
      config.put("extendedLocationName", cluster.getSpec().extendedLocation.name);
    }
    config.put(MANAGED_IDENTITY, managed);
    if (usersIdentity) {
      config.put(
          "userAssignedIdentityID",
          machine.userAssignedIdentities.getFirst().providerID.replaceFirst("^azure://", ""));
    }
    overrides(config, cluster);
    return config;
  }

  /**
   * Whether the network is the user's. Then its security groups are in the user's resource group;
   * otherwise they are in the cluster's.
   */
  private static boolean usersNetwork(Parts known) {
    return known
        .part(PartKeys.KEY_NETWORK)
        .map(part -> part.attribute("managed").equals("false"))
        .orElse(false);
  }

  private static void overrides(ObjectNode config, AzureCluster cluster) {
    var overrides = cluster.getSpec().cloudProviderConfigOverrides;
    if (overrides == null) {
      return;
    }
    if (overrides.backOffs != null) {
      config.setAll(withNumbers(overrides.backOffs));
    }
    if (overrides.rateLimits != null) {
      overrides.rateLimits.forEach(limit -> {
        if (limit.config == null) {
          return;
        }
        if (limit.name.equals("defaultRateLimit")) {
          config.setAll(withNumbers(limit.config));
        } else {
          config.set(limit.name, withNumbers(limit.config));
        }
      });
    }
  }

  /** A quantity is a text in JSON, but the cloud provider reads only numbers. */
  private static ObjectNode withNumbers(Object settings) {
    ObjectNode tree = Mapper.valueToTree(settings);
    for (var field : tree.properties()) {
      if (field.getValue().isTextual()) {
        field.setValue(
            tree.numberNode(
                new Quantity(field.getValue().asText()).getNumericalAmount().doubleValue()));
      }
    }
    return tree;
  }
}
