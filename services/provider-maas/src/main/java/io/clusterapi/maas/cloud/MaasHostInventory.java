package io.clusterapi.maas.cloud;

import static io.clusterapi.provider.driver.Inheritance.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.move.CloudSearch;
import io.clusterapi.model.move.CloudSearch.Marked;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.provider.driver.HostInventory;
import io.clusterapi.provider.part.Account;
import java.util.List;
import java.util.stream.StreamSupport;

/** Lists the machines whose owner data name an owner. */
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
    JsonNode machines = await(maas.get(account, "Listing all machines", "machines/", Form.NONE));
    return StreamSupport.stream(machines.spliterator(), false)
        .map(HostView::new)
        .filter(host -> !host.owner().isEmpty() && !host.leaving() && !HostView.free(host.state()))
        .map(MaasHostInventory::describe)
        .toList();
  }

  private static Marked describe(HostView host) {
    String machine = host.json().at("/owner_data/capi-machine").asText();
    String cluster = host.json().at("/owner_data/capi-cluster").asText();
    ClusterName named = ClusterName.parse(machine);
    return new Marked(
        new ClusterName(named.namespace(), cluster),
        host.owner(),
        host.id(),
        "machine %s (%s)".formatted(host.id(), machine),
        machine.isEmpty()
            ? null
            : new CloudSearch.Host(
                named.namespace(), named.name(), host.id(), host.json().path("hostname").asText()));
  }
}
