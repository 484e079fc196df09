package io.clusterapi.aws.lifecycle;

import io.clusterapi.events.DiscardBootstrap;
import io.clusterapi.events.Owner;
import io.clusterapi.events.PrepareBootstrap;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.CommandHandler;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.MachineClaim;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.infrastructure.aws.NodeadmConfig;
import io.clusterapi.model.infrastructure.aws.NodeadmConfigSpec;
import io.clusterapi.model.infrastructure.aws.NodeadmConfigTemplate;
import io.clusterapi.model.infrastructure.aws.NodeadmConfigTemplateSpec;
import io.clusterapi.planning.Note;
import io.clusterapi.provider.lifecycle.MachineCloning;
import io.clusterapi.provider.lifecycle.Marks;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.List;

/** Handles machine-svc's commands to clone a NodeadmConfig from a template and to delete it. */
public final class NodeadmCommands {
  /** Annotation of a NodeadmConfig whose template did not exist yet: the template's name. */
  static final String UNFILLED = "capi.clusterapi.io/awaited-template";

  private NodeadmCommands() {}

  public static List<CommandHandler<?>> handlers() {
    return List.of(new Prepare(), new Discard());
  }

  static void fill(NodeadmConfig config, NodeadmConfigTemplate stored) {
    NodeadmConfigTemplate source = Admission.asMeant(stored, NodeadmConfigTemplate.class);
    NodeadmConfigTemplateSpec.Template template =
        source.getSpec() == null
            ? new NodeadmConfigTemplateSpec.Template()
            : source.getSpec().template;
    config.setSpec(
        template.spec == null
            ? new NodeadmConfigSpec()
            : Mapper.value(Mapper.valueToTree(template.spec), NodeadmConfigSpec.class));
    config.getMetadata().getAnnotations().remove(UNFILLED);
    MachineCloning.copyMetadata(template.metadata, config);
  }

  private static final class Prepare implements CommandHandler<PrepareBootstrap> {
    @Override
    public Class<PrepareBootstrap> command() {
      return PrepareBootstrap.class;
    }

    @Override
    public ClusterKey clusterKey(PrepareBootstrap command) {
      return new ClusterKey(command.getNamespace(), command.getCluster());
    }

    @Override
    public String id(PrepareBootstrap command) {
      return command.getId();
    }

    @Override
    public List<Effect> apply(PrepareBootstrap command, ClusterSnapshot snapshot) {
      Reference template = command.getTemplate();
      Owner machine = command.getOwner();
      NodeadmConfig config = new NodeadmConfig();
      config.setMetadata(
          new ObjectMetaBuilder()
              .withNamespace(command.getNamespace())
              .withName(command.getName())
              .addToLabels(command.getLabels())
              .addToLabels(Marks.CLUSTER_NAME, command.getCluster())
              .addToAnnotations(command.getAnnotations())
              .addToAnnotations(Marks.CLONED_FROM_NAME, template.getName())
              .addToAnnotations(
                  Marks.CLONED_FROM_GROUP_KIND, template.getKind() + "." + template.getApiGroup())
              .addToAnnotations(UNFILLED, template.getName())
              .withOwnerReferences(
                  NodeadmAdoption.controller(
                      machine.getApiVersion(),
                      machine.getKind(),
                      machine.getName(),
                      machine.getUid()))
              .build());
      snapshot
          .sharedNamed(NodeadmConfigTemplate.class, template.getName())
          .ifPresent(found -> fill(config, found));
      return List.of(
          new Effect.Create(
              config,
              Note.of(
                  NodeadmReason.BootstrapRequested,
                  "Machine %s needs bootstrap data",
                  machine.getName())));
    }
  }

  private static final class Discard implements CommandHandler<DiscardBootstrap> {
    @Override
    public Class<DiscardBootstrap> command() {
      return DiscardBootstrap.class;
    }

    @Override
    public ClusterKey clusterKey(DiscardBootstrap command) {
      return new ClusterKey(command.getNamespace(), command.getCluster());
    }

    @Override
    public String id(DiscardBootstrap command) {
      return command.getId();
    }

    @Override
    public List<Effect> apply(DiscardBootstrap command, ClusterSnapshot snapshot) {
      return snapshot
          .named(NodeadmConfig.class, command.getName())
          .filter(config -> MachineClaim.holds(config, command.getMachineUid(), snapshot))
          .stream()
          .<Effect>map(config ->
              new Effect.Delete(
                  config,
                  new Note(NodeadmReason.BootstrapDiscarded, command.getAct().getMessage())))
          .toList();
    }
  }
}
