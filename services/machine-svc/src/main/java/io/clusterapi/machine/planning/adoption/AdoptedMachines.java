package io.clusterapi.machine.planning.adoption;

import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.CreateMachine;
import io.clusterapi.events.Meta;
import io.clusterapi.events.Owner;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.HostAdopter;
import io.clusterapi.loop.plan.HostAdopter.Write;
import io.clusterapi.loop.plan.MachineNames;
import io.clusterapi.machine.planning.machine.MachineCommands;
import io.clusterapi.machine.planning.machine.MachineController;
import io.clusterapi.machine.planning.machine.MachineMemory;
import io.clusterapi.machine.planning.machine.SetMachines;
import io.clusterapi.machine.planning.set.SetMemory;
import io.clusterapi.machine.planning.state.Acts;
import io.clusterapi.machine.planning.state.LabelValues;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.core.MachineStatus;
import io.clusterapi.model.move.HostAdoption;
import io.clusterapi.model.move.HostAdoption.Fate;
import io.clusterapi.model.move.HostAdoption.Refused;
import io.clusterapi.model.move.YoungerHost;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Creates the Machines of younger hosts, and drops those that the lost plane had deleted. */
public final class AdoptedMachines implements HostAdopter {

  @Override
  public HostAdoption examine(HostAdoption adoption, ClusterSnapshot snapshot) {
    SetChoice sets = new SetChoice(snapshot);
    return adoption.examine(host -> {
      Machine machine = machineOf(host, sets, snapshot);
      MachineSpec spec = machine.getSpec();
      String template =
          Objects.annotation(machine, Labels.INFRASTRUCTURE_TEMPLATE)
              .orElseThrow(() ->
                  new Refused(
                      "the instance cannot be adopted, because its Machine does not record which"
                          + " infrastructure template it was created from. Restore from a newer backup"));
      if (MachineController.isControlPlane(machine) != host.node().controlPlane()) {
        throw new Refused(
            "the instance cannot be adopted, because its Node and its Machine disagree on whether it"
                + " is a control plane node or a worker. Wait until the Node has joined the cluster");
      }
      return host.withTemplate(template)
          .with(
              new YoungerHost.Placement(
                  machine.getMetadata().getUid(),
                  spec.version == null ? "" : spec.version,
                  spec.failureDomain == null ? "" : spec.failureDomain,
                  Objects.labels(machine)));
    });
  }

  @Override
  public List<Write> plan(HostAdoption adoption, ClusterSnapshot snapshot) {
    SetChoice sets = new SetChoice(snapshot);
    Map<String, Write> machines = new TreeMap<>();
    adoption
        .fates()
        .forEach((name, fate) ->
            snapshot
                .named(Machine.class, name)
                .ifPresent(stored ->
                    machines.put(name, write(Mapper.copy(stored, Machine.class), null, fate))));
    for (YoungerHost host : adoption.hosts()) {
      Machine machine = machineOf(host, sets, snapshot);
      attach(host, machine, snapshot.now());
      // It never asks for a host, even if the provider's part of the adoption is never stored.
      MachineMemory memory =
          snapshot
              .memory(machine, MachineMemory.class)
              .orElse(MachineMemory.NOTHING)
              .withHostRequested(true)
              .withHostSeen(true);
      machines.put(host.name(), write(machine, memory, adoption.fates().get(host.name())));
    }
    List<Write> writes = new ArrayList<>(machines.values());
    sets.sets().forEach(set -> writes.add(resize(set, machines, snapshot)));
    return writes;
  }

  private static Write write(Machine machine, MachineMemory memory, Fate fate) {
    if (fate == Fate.CORDONED) {
      Objects.setAnnotation(machine, Labels.DELETE_MACHINE, "");
    } else if (fate == Fate.ENDED) {
      // Its deletion could hit the Node and the etcd member of a reused host.
      Objects.removeFinalizer(machine, Labels.MACHINE_FINALIZER);
    }
    return new Write(machine, memory, fate == Fate.LEAVING || fate == Fate.ENDED);
  }

  /** With the backup's replicas, the sets would undo the steps of a rollout all at once. */
  private static Write resize(
      MachineSet stored, Map<String, Write> written, ClusterSnapshot snapshot) {
    MachineSet set = Mapper.copy(stored, MachineSet.class);
    if (Objects.controller(set).isPresent()) {
      set.getSpec().replicas =
          (int)
              Stream.concat(
                      snapshot.all(Machine.class).stream()
                          .filter(one -> !written.containsKey(one.getMetadata().getName())),
                      written.values().stream()
                          .filter(write -> !write.deletes())
                          .map(Write::object))
                  .filter(one -> Objects.isControlledBy(one, set) && !Objects.isDeleting(one))
                  .count();
    }
    SetMemory memory = snapshot.memory(stored, SetMemory.class).orElse(SetMemory.NOTHING);
    return Write.of(
        set,
        new SetMemory(
            MachineNames.ordinalAfterRestore(memory.nextOrdinal(), snapshot.now()),
            memory.handedDown()));
  }

  /** The backup may have the Machine, and lack only its host. */
  private static Machine machineOf(YoungerHost host, SetChoice sets, ClusterSnapshot snapshot) {
    Optional<Machine> stored = snapshot.named(Machine.class, host.name());
    if (stored.isPresent()) {
      return Mapper.copy(stored.get(), Machine.class);
    }
    Machine machine =
        host.node().controlPlane() ? member(host, snapshot) : worker(sets.choose(host));
    machine.getMetadata().setName(host.name());
    machine.getMetadata().setUid(host.uidOf(machine.getKind()));
    machine.getSpec().infrastructureRef.name = host.name();
    machine.getSpec().bootstrap.dataSecretName = host.name();
    return machine;
  }

  private static Machine worker(MachineSet set) {
    Machine machine = SetMachines.machine(set, 0);
    machine.getSpec().bootstrap.configRef = null;
    return machine;
  }

  /** Its first plan adds the rest of the control plane's template. */
  private static Machine member(YoungerHost host, ClusterSnapshot snapshot) {
    ControlPlaneDesired controlPlane =
        snapshot
            .view(ControlPlaneDesired.class)
            .orElseThrow(() ->
                new Refused(
                    "the control plane instance cannot be adopted, because the restored cluster has no"
                        + " control plane object. Restore from a newer backup"));
    Meta owner = controlPlane.getMeta();
    return MachineCommands.machine(
        CreateMachine.newBuilder()
            .setId(host.name())
            .setAct(Acts.of(MachineReason.Adopted, ""))
            .setNamespace(snapshot.namespace())
            .setCluster(snapshot.cluster())
            .setName(host.name())
            .setOwner(
                Owner.newBuilder()
                    .setApiVersion(owner.getApiVersion())
                    .setKind(owner.getKind())
                    .setName(owner.getName())
                    .setUid(owner.getUid())
                    .build())
            .setVersion(host.node().versionAs(controlPlane.getVersion()))
            .setBootstrapRef(
                Reference.newBuilder()
                    .setApiGroup(Groups.BOOTSTRAP)
                    .setKind("KubeadmConfig")
                    .setName(host.name())
                    .build())
            .setInfrastructureTemplate(HostAdopter.templateOf(host))
            .setLabels(
                Map.of(
                    Labels.CLUSTER,
                    snapshot.cluster(),
                    Labels.CONTROL_PLANE,
                    "",
                    Labels.CONTROL_PLANE_NAME,
                    LabelValues.ofControlPlane(owner.getName())))
            .setAnnotations(Map.of(Labels.KCP_HOOK, ""))
            .build());
  }

  private static void attach(YoungerHost host, Machine machine, Instant now) {
    Objects.setAnnotation(machine, YoungerHost.ADOPTED, "");
    machine.getSpec().providerID =
        host.found().providerId().isEmpty() ? null : host.found().providerId();
    MachineStatus status = new MachineStatus();
    status.nodeRef = new MachineStatus.NodeReference();
    status.nodeRef.name = host.node().name();
    status.failureDomain = host.found().zone().isEmpty() ? null : host.found().zone();
    boolean ready = host.node().ready();
    status.conditions =
        Conditions.set(
            List.of(), Conditions.of("Ready", ready, ready ? "Ready" : "NotReady", ""), 1L, now);
    machine.setStatus(status);
  }
}
