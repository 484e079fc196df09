package io.clusterapi.bridge.planning;

import io.clusterapi.events.Address;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.Condition;
import io.clusterapi.events.InfraMachineObserved;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.Groups;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import java.util.List;
import java.util.Set;
import org.apache.avro.specific.SpecificRecord;

/** The contract of a Machine's {@code infrastructureRef}. */
public final class InfraMachineRole implements Role {
  private static final Claims.MachinePart PART =
      new Claims.MachinePart(
          "machine.cluster.x-k8s.io/infrastructure-template",
          "/spec/providerID",
          Set.of("WaitingForInfrastructureDeletion", "WaitingForBootstrapDeletion"));

  @Override
  public List<Topic> topics() {
    return List.of(Topics.INFRAMACHINE_OBSERVED);
  }

  @Override
  public List<Claim> claims(ClusterDesired cluster, ClusterSnapshot snapshot) {
    return snapshot.views(MachineDesired.class).stream()
        .filter(machine -> machine.getInfrastructureRef() != null)
        // The Machine of a pool refers to the whole pool.
        .filter(machine -> !machine.getMeta().getLabels().containsKey(Groups.POOL_NAME_LABEL))
        .map(machine ->
            Claims.ofMachine(
                cluster,
                snapshot,
                machine,
                PART,
                machine.getInfrastructureRef(),
                !machine.getProviderId().isEmpty()))
        .toList();
  }

  @Override
  public List<SpecificRecord> report(
      Claim claim, HostObject object, Meta meta, List<Condition> conditions) {
    String domain = object.text("/status/failureDomain");
    return List.of(
        InfraMachineObserved.newBuilder()
            .setMeta(meta)
            .setProvider(PROVIDER)
            .setMachine(claim.owner().getName())
            .setProvisioned(object.isInitialized("provisioned"))
            .setProviderId(object.text("/spec/providerID"))
            .setAddresses(readAddresses(object))
            .setFailureDomain(domain.isEmpty() ? object.text("/spec/failureDomain") : domain)
            .setInterruptible(object.tree().at("/status/interruptible").asBoolean())
            .setConditions(conditions)
            .build());
  }

  private static List<Address> readAddresses(HostObject object) {
    return HostObject.items(object.tree().at("/status/addresses"))
        .map(address ->
            new Address(
                HostObject.text(address.path("type")), HostObject.text(address.path("address"))))
        .toList();
  }
}
