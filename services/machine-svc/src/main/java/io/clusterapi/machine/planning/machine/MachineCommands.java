package io.clusterapi.machine.planning.machine;

import io.clusterapi.events.AnnotateMachine;
import io.clusterapi.events.CreateMachine;
import io.clusterapi.events.DeleteMachine;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.CommandHandler;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.machine.planning.state.ClusterSummary;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineReadinessGate;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.core.MachineTaint;
import io.clusterapi.planning.Note;
import io.clusterapi.planning.Reason;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The commands that control planes send to machine-svc. */
public final class MachineCommands {
  private MachineCommands() {}

  /** The reason that the command's sender gave. */
  private record SenderReason(String name) implements Reason {}

  public static List<CommandHandler<?>> handlers() {
    return List.of(new Create(), new Delete(), new Annotate());
  }

  /** The Machine that a control plane asks for. */
  public static Machine machine(CreateMachine command) {
    return Create.machine(command);
  }

  /** Makes a Machine for a control plane. */
  static final class Create implements CommandHandler<CreateMachine> {
    @Override
    public Class<CreateMachine> command() {
      return CreateMachine.class;
    }

    @Override
    public ClusterKey clusterKey(CreateMachine command) {
      return new ClusterKey(command.getNamespace(), command.getCluster());
    }

    @Override
    public String id(CreateMachine command) {
      return command.getId();
    }

    @Override
    public List<Effect> apply(CreateMachine command, ClusterSnapshot snapshot) {
      // A Cluster that is being deleted needs no more Machines. The sender learns of the deletion
      // from the same event.
      if (ClusterSummary.of(snapshot).map(ClusterSummary::deleting).orElse(false)) {
        return List.of();
      }
      return List.of(new Effect.Create(machine(command), note(command.getAct())));
    }

    private static Machine machine(CreateMachine command) {
      Map<String, String> annotations = new HashMap<>(command.getAnnotations());
      var template = command.getInfrastructureTemplate();
      annotations.put(
          Labels.INFRASTRUCTURE_TEMPLATE,
          Objects.templateText(template.getKind(), template.getApiGroup(), template.getName()));
      Machine machine = new Machine();
      machine.setMetadata(
          new ObjectMetaBuilder()
              .withName(command.getName())
              .withNamespace(command.getNamespace())
              .withLabels(new HashMap<>(command.getLabels()))
              .withAnnotations(annotations)
              .withFinalizers(new ArrayList<>(List.of(Labels.MACHINE_FINALIZER)))
              .withOwnerReferences(
                  new ArrayList<>(
                      List.of(
                          new OwnerReferenceBuilder()
                              .withApiVersion(command.getOwner().getApiVersion())
                              .withKind(command.getOwner().getKind())
                              .withName(command.getOwner().getName())
                              .withUid(command.getOwner().getUid())
                              .withController(true)
                              .withBlockOwnerDeletion(true)
                              .build())))
              .build());
      MachineSpec spec = new MachineSpec();
      spec.clusterName = command.getCluster();
      spec.version = command.getVersion().isEmpty() ? null : command.getVersion();
      spec.failureDomain = command.getFailureDomain().isEmpty() ? null : command.getFailureDomain();
      spec.bootstrap = new MachineSpec.Bootstrap();
      spec.bootstrap.configRef =
          reference(
              command.getBootstrapRef().getApiGroup(),
              command.getBootstrapRef().getKind(),
              command.getBootstrapRef().getName());
      spec.infrastructureRef =
          reference(
              template.getApiGroup(),
              template.getKind().replaceAll("Template$", ""),
              command.getName());
      spec.deletion = deletion(command.getDeletionTimeouts());
      spec.readinessGates =
          readinessGates(command.getReadinessGates(), command.getNegativeReadinessGates());
      spec.taints = taints(command.getTaints());
      machine.setSpec(spec);
      return machine;
    }

    private static ContractVersionedObjectReference reference(
        String group, String kind, String name) {
      ContractVersionedObjectReference reference = new ContractVersionedObjectReference();
      reference.apiGroup = group;
      reference.kind = kind;
      reference.name = name;
      return reference;
    }
  }

  /** Deletes a Machine, unless a new Machine has taken its name. */
  static final class Delete implements CommandHandler<DeleteMachine> {
    @Override
    public Class<DeleteMachine> command() {
      return DeleteMachine.class;
    }

    @Override
    public ClusterKey clusterKey(DeleteMachine command) {
      return new ClusterKey(command.getNamespace(), command.getCluster());
    }

    @Override
    public String id(DeleteMachine command) {
      return command.getId();
    }

    @Override
    public List<Effect> apply(DeleteMachine command, ClusterSnapshot snapshot) {
      return snapshot
          .named(Machine.class, command.getName())
          .filter(machine -> machine.getMetadata().getUid().equals(command.getUid()))
          .<List<Effect>>map(machine -> List.of(new Effect.Delete(machine, note(command.getAct()))))
          .orElse(List.of());
    }
  }

  /** Sets or removes annotations of a Machine. */
  static final class Annotate implements CommandHandler<AnnotateMachine> {
    @Override
    public Class<AnnotateMachine> command() {
      return AnnotateMachine.class;
    }

    @Override
    public ClusterKey clusterKey(AnnotateMachine command) {
      return new ClusterKey(command.getNamespace(), command.getCluster());
    }

    @Override
    public String id(AnnotateMachine command) {
      return command.getId();
    }

    @Override
    public List<Effect> apply(AnnotateMachine command, ClusterSnapshot snapshot) {
      return snapshot
          .named(Machine.class, command.getName())
          .filter(machine -> machine.getMetadata().getUid().equals(command.getUid()))
          .<List<Effect>>map(machine -> {
            Machine next = Mapper.copy(machine, Machine.class);
            Map<String, String> annotations = new HashMap<>(Objects.annotations(machine));
            annotations.putAll(command.getSet());
            command.getRemove().forEach(annotations::remove);
            next.getMetadata().setAnnotations(annotations);
            return List.of(new Effect.Update(next, note(command.getAct())));
          })
          .orElse(List.of());
    }
  }

  static MachineSpec.Deletion deletion(Map<String, Integer> timeouts) {
    MachineSpec.Deletion deletion =
        Mapper.value(Mapper.json().valueToTree(timeouts), MachineSpec.Deletion.class);
    if (deletion.nodeDeletionTimeoutSeconds == null) {
      deletion.nodeDeletionTimeoutSeconds = 10;
    }
    return deletion;
  }

  /**
   * @param negative the condition types that must be False
   */
  static List<MachineReadinessGate> readinessGates(
      List<String> conditionTypes, List<String> negative) {
    return conditionTypes.isEmpty()
        ? null
        : conditionTypes.stream()
            .map(type -> readinessGate(type, negative.contains(type)))
            .toList();
  }

  private static MachineReadinessGate readinessGate(String conditionType, boolean negative) {
    MachineReadinessGate gate = new MachineReadinessGate();
    gate.conditionType = conditionType;
    gate.polarity = negative ? "Negative" : null;
    return gate;
  }

  static List<MachineTaint> taints(List<io.clusterapi.events.MachineTaint> requested) {
    return requested.isEmpty() ? null : requested.stream().map(MachineCommands::taint).toList();
  }

  private static MachineTaint taint(io.clusterapi.events.MachineTaint requested) {
    MachineTaint taint = new MachineTaint();
    taint.key = requested.getKey();
    taint.value = requested.getValue().isEmpty() ? null : requested.getValue();
    taint.effect = requested.getEffect();
    taint.propagation = requested.getPropagation();
    return taint;
  }

  private static Note note(io.clusterapi.events.Act act) {
    return new Note(new SenderReason(act.getReason()), act.getMessage());
  }
}
