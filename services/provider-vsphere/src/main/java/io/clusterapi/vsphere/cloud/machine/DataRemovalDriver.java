package io.clusterapi.vsphere.cloud.machine;

import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.vsphere.cloud.client.VSphereCalls;
import io.clusterapi.vsphere.cloud.client.VSphereFailures;
import io.clusterapi.vsphere.cloud.client.Xml;
import io.clusterapi.vsphere.planning.Params;
import io.clusterapi.vsphere.planning.PartKinds;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Removes the bootstrap data from a virtual machine's options, which every reader of vCenter and
 * every process in the guest can see. It is a part of its own, so that its failure neither makes
 * the machine unready nor delays a repair of the machine.
 */
public final class DataRemovalDriver implements PartDriver {
  private static final List<String> PATHS = List.of("config.instanceUuid", "config.extraConfig");

  private final VSphereCalls calls;

  public DataRemovalDriver(VSphereCalls calls) {
    this.calls = calls;
  }

  @Override
  public String kind() {
    return PartKinds.DATA_REMOVAL;
  }

  @Override
  public Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  /** Finds nothing, so that the data is also removed from a machine that is taken over. */
  @Override
  public Uni<Optional<String>> find(PartTry attempt) {
    return Uni.createFrom().item(Optional.empty());
  }

  @Override
  public Uni<String> create(PartTry attempt) {
    return Uni.createFrom().item(attempt.parameters(Params.DataRemoval.class).instanceUuid());
  }

  @Override
  public boolean createsInConfigure() {
    return true;
  }

  @Override
  public Uni<PartOutcome> configure(PartTry attempt, String id) {
    return read(attempt.account(), id)
        .flatMap(machine -> remove(attempt.account(), machine))
        .map(_ -> PartOutcome.ready(id, Map.of()));
  }

  /** vCenter may omit the configuration of an inaccessible machine, which proves no removal. */
  private Uni<VirtualMachine> read(Account account, String id) {
    return calls
        .byInstanceUuid(account, id)
        .flatMap(found -> calls.properties(account, found.stream().toList(), PATHS))
        .map(all ->
            all.stream()
                .map(VirtualMachine::new)
                .filter(machine -> machine.instanceUuid().equals(id))
                .findFirst()
                .orElseThrow(() -> unreadable(id)));
  }

  private static CloudException unreadable(String id) {
    return VSphereFailures.exception(
        Category.NOT_YET,
        "vCenter does not show the configuration of the virtual machine with instanceUuid " + id);
  }

  private Uni<Void> remove(Account account, VirtualMachine machine) {
    Map<String, String> changes = BootstrapOptions.afterFirstBoot(machine::option);
    if (changes.isEmpty()) {
      return Uni.createFrom().voidItem();
    }
    Xml spec = new Xml().open("spec");
    CloneSpec.option(spec, changes);
    return calls.task(
        account,
        VSphereCalls.WRITE,
        "ReconfigVM_Task",
        machine.object(),
        spec.close("spec"),
        machine.object().id());
  }

  @Override
  public Uni<PartOutcome> delete(PartTry attempt, String id) {
    return Uni.createFrom().item(PartOutcome.gone());
  }

  @Override
  public boolean isResource() {
    return false;
  }
}
