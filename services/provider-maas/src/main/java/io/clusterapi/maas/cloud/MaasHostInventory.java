package io.clusterapi.maas.cloud;

import static io.clusterapi.provider.driver.Inheritance.await;

import io.clusterapi.model.move.CloudSearch;
import io.clusterapi.model.move.CloudSearch.Marked;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.provider.driver.HostInventory;
import io.clusterapi.provider.part.Account;
import java.util.List;

/** Lists the provider's machines whose owner data name an owner. */
public final class MaasHostInventory implements HostInventory {
  private final MaasClient maas;
  private final Account own;

  public MaasHostInventory(MaasClient maas, Account own) {
    this.maas = maas;
    this.own = own;
  }

  @Override
  public List<Account> ownAccounts() {
    return List.of(own);
  }

  @Override
  public List<Marked> list(Account account) {
    List<HostView> marked =
        await(new MachinesApi(maas).list(account, Form.NONE)).stream()
            .filter(
                host -> !host.mark().isEmpty() && !host.leaving() && !HostView.free(host.state()))
            .toList();
    return await(new HostOwnership(maas).selectHeld(account, marked)).stream()
        .map(MaasHostInventory::describe)
        .toList();
  }

  private static Marked describe(HostView host) {
    String machine = host.json().at("/owner_data/capi-machine").asText();
    String cluster = host.json().at("/owner_data/capi-cluster").asText();
    ClusterName named = ClusterName.parse(machine);
    return new Marked(
        new ClusterName(named.namespace(), cluster),
        host.mark(),
        host.id(),
        "machine %s (%s)".formatted(host.id(), machine),
        machine.isEmpty()
            ? null
            : new CloudSearch.Host(
                named.namespace(), named.name(), host.id(), host.json().path("hostname").asText()));
  }
}
