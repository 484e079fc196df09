package io.clusterapi.azure.cloud;

import static io.clusterapi.provider.driver.Inheritance.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.azure.planning.AksAccounts;
import io.clusterapi.azure.planning.ArmType;
import io.clusterapi.azure.planning.AzureTags;
import io.clusterapi.model.move.CloudSearch;
import io.clusterapi.model.move.CloudSearch.Marked;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.provider.driver.HostInventory;
import io.clusterapi.provider.part.Account;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists the virtual machines, scale sets and networks of a subscription that have an owner's tag.
 */
public final class AzureHostInventory implements HostInventory {

  private final ArmCalls calls;

  public AzureHostInventory(ArmCalls calls) {
    this.calls = calls;
  }

  @Override
  public List<Marked> list(Account account) {
    // The role of AKS has no right to machines.
    Stream<ArmType> types =
        AksAccounts.includes(account)
            ? Stream.of(ArmType.MANAGED_CLUSTER)
            : Stream.of(ArmType.MACHINE, ArmType.SCALE_SET, ArmType.NETWORK);
    return types
        .flatMap(type -> list(account, type).stream())
        .filter(found ->
            found.path("tags").has(AzureTags.OWNER_UID)
                && !ArmDriver.state(found).equals("Deleting"))
        .filter(found -> !isMadeByAks(found))
        .map(AzureHostInventory::describe)
        .toList();
  }

  private List<ObjectNode> list(Account account, ArmType type) {
    return await(calls.list(account, type, type.listIn(ArmCalls.subscription(account))));
  }

  /** AKS copies the tags of a cluster and its pools to its own scale sets and network. */
  private static boolean isMadeByAks(JsonNode found) {
    return found.path("tags").has("aks-managed-poolName")
        || found.path("name").asText().matches("aks-vnet-\\d{8}");
  }

  /** The name of a Windows host is shorter than its Machine's. */
  private static String machineOf(JsonNode host) {
    String name = host.path("name").asText();
    return WindowsSetup.appliesTo(host.at("/properties/osProfile"))
        ? host.path("tags").path(AzureTags.NAME).asText(name)
        : name;
  }

  private static Marked describe(JsonNode found) {
    String id = found.path("id").asText();
    return new Marked(
        new ClusterName(ClusterName.ANY, AzureTags.clusterOf(found)),
        found.path("tags").path(AzureTags.OWNER_UID).asText(),
        id,
        id,
        id.matches("(?i).*/virtualMachines/[^/]+")
            ? new CloudSearch.Host(ClusterName.ANY, machineOf(found), id, "")
            : null);
  }
}
