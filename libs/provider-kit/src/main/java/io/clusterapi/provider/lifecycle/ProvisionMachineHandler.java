package io.clusterapi.provider.lifecycle;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.Owner;
import io.clusterapi.events.ProvisionMachine;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.CommandHandler;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.Mapper;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates the infrastructure machine that a Machine requests, with the Machine's name, so that a
 * repeated request creates no second one. If the template does not exist yet, the machine is cloned
 * as soon as it does.
 */
public final class ProvisionMachineHandler<M extends HasMetadata, T extends HasMetadata>
    implements CommandHandler<ProvisionMachine> {
  private final MachineCloning<M, T> cloning;

  public ProvisionMachineHandler(MachineCloning<M, T> cloning) {
    this.cloning = cloning;
  }

  @Override
  public Class<ProvisionMachine> command() {
    return ProvisionMachine.class;
  }

  @Override
  public ClusterKey clusterKey(ProvisionMachine command) {
    return new ClusterKey(command.getNamespace(), command.getCluster());
  }

  @Override
  public String id(ProvisionMachine command) {
    return command.getId();
  }

  @Override
  public List<Effect> apply(ProvisionMachine command, ClusterSnapshot snapshot) {
    Note because =
        Note.of(
            LifecycleReason.MachineRequested,
            "Machine %s requests an instance: %s",
            command.getOwner().getName(),
            command.getAct().getMessage());
    Optional<M> existing = snapshot.sharedNamed(cloning.machineType(), command.getName());
    if (existing.isPresent()) {
      return update(existing.get(), command, because);
    }
    Optional<ClusterDesired> cluster = snapshot.view(ClusterDesired.class);
    if (cluster.map(c -> c.getMeta().getDeletedAt() != null).orElse(false)) {
      // The Cluster was deleted before the request arrived, and its Machine is being deleted too.
      return List.of();
    }
    if (command.getTemplate() == null) {
      return List.of();
    }
    return List.of(new Effect.Create(create(command, snapshot), because));
  }

  private List<Effect> update(M existing, ProvisionMachine command, Note because) {
    boolean strangers =
        Marks.owner(existing, "Machine")
            .map(owner -> !owner.getUid().equals(command.getOwner().getUid()))
            .orElse(false);
    if (strangers || Marks.deleting(existing)) {
      return List.of();
    }
    M next = Mapper.copy(existing, cloning.machineType());
    mark(next, command);
    if (!Marks.ownedBy(next, command.getOwner().getUid())) {
      Marks.addOwner(next, owner(command.getOwner()));
    }
    return List.of(new Effect.Update(next, because));
  }

  M create(ProvisionMachine command, ClusterSnapshot snapshot) {
    M machine = cloning.empty();
    Map<String, String> annotations = new HashMap<>(command.getAnnotations());
    annotations.put(Marks.CLONED_FROM_NAME, command.getTemplate().getName());
    annotations.put(
        Marks.CLONED_FROM_GROUP_KIND,
        command.getTemplate().getKind() + "." + command.getTemplate().getApiGroup());
    machine.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace(command.getNamespace())
            .withName(command.getName())
            .withLabels(new HashMap<>(command.getLabels()))
            .withAnnotations(annotations)
            .withOwnerReferences(owner(command.getOwner()))
            .build());
    mark(machine, command);
    snapshot
        .sharedNamed(cloning.templateType(), command.getTemplate().getName())
        .ifPresent(template -> cloning.cloneInto(machine, template));
    return machine;
  }

  private static void mark(HasMetadata machine, ProvisionMachine command) {
    Marks.label(machine, Marks.CLUSTER_NAME, command.getCluster());
    if (command.getControlPlane()) {
      Marks.label(machine, Marks.CONTROL_PLANE, "");
    }
    Marks.annotate(machine, Marks.DATA_SECRET, command.getDataSecretName());
    Marks.annotate(machine, Marks.FAILURE_DOMAIN, command.getFailureDomain());
    Marks.annotate(machine, Marks.VERSION, command.getVersion());
  }

  private static OwnerReference owner(Owner owner) {
    OwnerReference reference = new OwnerReference();
    reference.setApiVersion(owner.getApiVersion());
    reference.setKind(owner.getKind());
    reference.setName(owner.getName());
    reference.setUid(owner.getUid());
    reference.setController(true);
    reference.setBlockOwnerDeletion(true);
    return reference;
  }
}
