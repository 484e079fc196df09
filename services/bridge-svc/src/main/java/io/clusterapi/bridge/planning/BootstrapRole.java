package io.clusterapi.bridge.planning;

import io.clusterapi.events.BootstrapObserved;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.Condition;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import java.util.List;
import java.util.Set;
import org.apache.avro.specific.SpecificRecord;

/** The contract of a Machine's {@code bootstrap.configRef}. */
public final class BootstrapRole implements Role {
  private static final Claims.MachinePart PART =
      new Claims.MachinePart(
          "machine.cluster.x-k8s.io/bootstrap-template",
          "/spec/bootstrap/dataSecretName",
          Set.of("WaitingForBootstrapDeletion"));

  @Override
  public List<Topic> topics() {
    return List.of(Topics.BOOTSTRAP_OBSERVED);
  }

  @Override
  public List<Claim> claims(ClusterDesired cluster, ClusterSnapshot snapshot) {
    return snapshot.views(MachineDesired.class).stream()
        .filter(machine -> machine.getBootstrapRef() != null)
        .map(machine ->
            Claims.ofMachine(
                cluster,
                snapshot,
                machine,
                PART,
                machine.getBootstrapRef(),
                !machine.getDataSecretName().isEmpty()))
        .toList();
  }

  @Override
  public List<SpecificRecord> report(
      Claim claim, HostObject object, Meta meta, List<Condition> conditions) {
    String secret = object.text("/status/dataSecretName");
    return List.of(
        BootstrapObserved.newBuilder()
            .setMeta(meta)
            .setDataSecretName(secret)
            .setDataSecretCreated(object.isInitialized("dataSecretCreated") && !secret.isEmpty())
            .setConditions(conditions)
            .build());
  }
}
