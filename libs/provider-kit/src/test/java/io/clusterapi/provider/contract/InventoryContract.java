package io.clusterapi.provider.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.HostAdopter;
import io.clusterapi.loop.runtime.StoredTables;
import io.clusterapi.model.move.CloudAccount;
import io.clusterapi.model.move.CloudSearch;
import io.clusterapi.model.move.CloudSearch.Marked;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.HostAdoption;
import io.clusterapi.model.move.YoungerHost;
import io.clusterapi.provider.driver.HostInventory;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.service.ProviderAdopter;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A provider whose store is older than the hosts cp-0 and w-0 lists and adopts them. */
@Tag("ci")
public abstract class InventoryContract<F extends ProviderFixture> extends OnSimulator<F> {

  private static final List<String> MACHINES = List.of("cp-0", "w-0");

  private HostAdopter adopter;

  protected InventoryContract(F fixture) {
    super(fixture);
  }

  protected abstract HostInventory inventory(Surroundings around);

  /** The objects of the cluster. */
  protected List<? extends HasMetadata> declared() {
    return fixture.declared();
  }

  @Test
  void youngerHostsAreAdoptedAsTheyAreAndDeletedWithNothingLeft() {
    ProviderRun run = ProviderRun.of(fixture, cloud, declared());
    List<YoungerHost> hosts = makeAndForget(run);
    List<LedgerEntry> before = cloud.simulator().ledger().all();

    store(run, hosts);
    store(run, hosts);

    assertThat(cloud.simulator().ledger().all()).isEqualTo(before);
    assertThat(run.machine("cp-0").getAddresses()).as("before its first plan").isNotEmpty();
    run.until("both are provisioned", () -> MACHINES.stream().allMatch(run::provisioned));
    run.during(Duration.ofMinutes(2));
    assertThat(run.complaints()).isEmpty();
    for (YoungerHost host : hosts) {
      assertThat(run.machine(host.name()).getProviderId()).isEqualTo(host.node().providerId());
    }
    assertThat(cloud.simulator().ledger().all().stream().skip(before.size()))
        .noneMatch(entry -> entry.action().equals(LedgerEntry.CREATE));
    assertThat(run.surroundings().judge().hosts()).isEqualTo(2);
    run.delete();
  }

  @Test
  void aHostWithAnotherMarkOrAnotherNodeIsRefused() {
    ProviderRun run = ProviderRun.of(fixture, cloud, declared());
    List<YoungerHost> hosts = makeAndForget(run);
    YoungerHost worker = hosts.get(1);
    Marked own = worker.marked();
    Marked foreign =
        new Marked(own.cluster(), worker.uidOf("other"), own.id(), own.title(), own.host());

    HostAdoption adoption =
        examine(
            run,
            List.of(
                new YoungerHost(
                    foreign, worker.node(), worker.template(), worker.placement(), null),
                worker.with(node("w-0", hosts.get(0).node().providerId()))));

    assertThat(adoption.hosts()).isEmpty();
    assertThat(adoption.refusals()).hasSize(2);
  }

  /** Returns the hosts as the core services would pass them on. */
  protected final List<YoungerHost> makeAndForget(ProviderRun run) {
    return makeAndForget(run, MACHINES);
  }

  protected final List<YoungerHost> makeAndForget(ProviderRun run, List<String> names) {
    run.until("the cluster is provisioned", () -> run.cluster().getProvisioned());
    StoredTables backup = run.snapshot().stored();
    names.forEach(name -> run.provision(name, name.startsWith("cp"), ""));
    run.until("all are provisioned", () -> names.stream().allMatch(run::provisioned));
    // Lists lag. The provider never hears of the Nodes, so it leaves the bootstrap data.
    run.during(Duration.ofMinutes(1));
    CloudAccount account =
        run.survey(surveyor -> surveyor.compare(run.snapshot(), false)).accounts().getFirst();
    List<Marked> listed =
        run.survey(_ ->
            inventory(run.surroundings()).list(new Account(account.scope(), account.identity())));
    List<YoungerHost> hosts = names.stream().map(name -> describe(run, name, listed)).toList();
    run.snapshot().restore(backup);
    adopter = new ProviderAdopter(run.snapshot().service, fixture.drivers(run.surroundings()));
    return hosts;
  }

  private static YoungerHost describe(ProviderRun run, String name, List<Marked> listed) {
    String providerId = run.machine(name).getProviderId();
    Marked marked =
        listed.stream()
            .filter(one ->
                one.host() != null && CloudSearch.names(providerId, one.host().providerIdEnd()))
            .findFirst()
            .orElseThrow();
    assertThat(marked.host().machine()).isEqualTo(name);
    assertThat(marked.host().namespace()).isIn(ProviderCluster.KEY.namespace(), ClusterName.ANY);
    Map<String, String> notes = run.machineObject(name).getMetadata().getAnnotations();
    return YoungerHost.of(marked)
        .with(node(name, providerId))
        .withTemplate(
            notes.get(Marks.CLONED_FROM_GROUP_KIND) + "/" + notes.get(Marks.CLONED_FROM_NAME))
        .with(new YoungerHost.Placement("uid-of-" + name, "v1.35.3", "", Map.of()));
  }

  private static YoungerHost.Node node(String name, String providerId) {
    return new YoungerHost.Node(name, providerId, "v1.35.3", name.startsWith("cp"), true, "");
  }

  private HostAdoption examine(ProviderRun run, List<YoungerHost> hosts) {
    HostAdoption adoption =
        new HostAdoption(
            ClusterName.parse(ProviderCluster.KEY.toString()),
            hosts,
            Set.of(),
            Map.of(),
            List.of());
    return run.survey(_ -> adopter.examine(adoption, run.snapshot()));
  }

  protected final void store(ProviderRun run, List<YoungerHost> hosts) {
    HostAdoption adoption = examine(run, hosts);
    assertThat(adoption.refusals()).isEmpty();
    for (HostAdopter.Write write : adopter.plan(adoption, run.snapshot())) {
      HasMetadata stored = run.snapshot().put(write.object());
      if (write.memory() != null) {
        run.snapshot().store(new Effect.Remember(stored, write.memory()));
      }
    }
    for (YoungerHost host : hosts) {
      run.told(host.name());
      run.joined(host.name());
    }
    run.restart();
  }
}
