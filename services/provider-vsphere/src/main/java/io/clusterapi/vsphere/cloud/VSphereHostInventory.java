package io.clusterapi.vsphere.cloud;

import static io.clusterapi.provider.driver.Inheritance.await;

import io.clusterapi.model.move.CloudSearch;
import io.clusterapi.model.move.CloudSearch.Marked;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.provider.driver.HostInventory;
import io.clusterapi.provider.part.Account;
import io.clusterapi.vsphere.cloud.client.ManagedObject;
import io.clusterapi.vsphere.cloud.client.Properties;
import io.clusterapi.vsphere.cloud.client.VSphereCalls;
import io.clusterapi.vsphere.cloud.inventory.Finder;
import io.clusterapi.vsphere.cloud.inventory.InventoryKind;
import io.clusterapi.vsphere.cloud.machine.VirtualMachine;
import io.clusterapi.vsphere.planning.MachineParts;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/** Lists the virtual machines of all datacenters whose advanced options name an owner. */
public final class VSphereHostInventory implements HostInventory {
  private static final String TEMPLATE = "config.template";
  private static final String BIOS_UUID = "config.uuid";
  private static final List<String> PATHS =
      List.of(Properties.NAME, TEMPLATE, BIOS_UUID, "config.instanceUuid", "config.extraConfig");

  /** The options include the bootstrap data, so an answer is large. */
  private static final int AT_ONCE = 50;

  private final VSphereCalls calls;
  private final Clock clock;

  public VSphereHostInventory(VSphereCalls calls, Clock clock) {
    this.calls = calls;
    this.clock = clock;
  }

  @Override
  public List<Marked> list(Account account) {
    // A new finder, since each remembers what it has found.
    Finder finder = new Finder(calls, clock);
    List<ManagedObject> machines =
        await(finder.find(account, InventoryKind.DATACENTER, "", "*")).stream()
            .flatMap(center ->
                await(finder.find(account, InventoryKind.TEMPLATE, center.path(), "*")).stream())
            .map(Finder.Found::object)
            .toList();
    List<Marked> found = new ArrayList<>();
    for (int from = 0; from < machines.size(); from += AT_ONCE) {
      List<ManagedObject> some = machines.subList(from, Math.min(machines.size(), from + AT_ONCE));
      await(calls.properties(account, some, PATHS)).stream()
          .filter(one -> !one.text(TEMPLATE).equals("true"))
          .map(VSphereHostInventory::describe)
          .filter(one -> !one.mark().isEmpty())
          .forEach(found::add);
    }
    return found;
  }

  private static Marked describe(Properties properties) {
    VirtualMachine machine = new VirtualMachine(properties);
    ClusterName owner = ClusterName.parse(machine.option(MachineParts.OWNER));
    return new Marked(
        ClusterName.parse(machine.option(MachineParts.CLUSTER)),
        machine.option(MachineParts.OWNER_UID),
        machine.instanceUuid(),
        "virtual machine %s (%s)"
            .formatted(machine.object().id(), properties.text(Properties.NAME)),
        owner.name().isEmpty()
            ? null
            : new CloudSearch.Host(
                owner.namespace(), owner.name(), properties.text(BIOS_UUID), ""));
  }
}
