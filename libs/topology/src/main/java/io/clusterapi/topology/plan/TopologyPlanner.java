package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.ClusterTopology;
import io.clusterapi.model.core.ClusterTopology.MachineDeploymentTopology;
import io.clusterapi.model.core.ClusterTopology.MachinePoolTopology;
import io.clusterapi.model.core.WorkerKind;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.topology.extension.ClassVariables;
import io.clusterapi.topology.extension.ExternalPatches;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.variable.ObsoleteDefaults;
import io.clusterapi.topology.variable.Variables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Plans the objects of a Cluster with {@code spec.topology}: its infrastructure, control plane,
 * MachineDeployments, MachinePools, MachineHealthChecks and their templates.
 */
public final class TopologyPlanner {
  /** The errors become the message of a condition. */
  private static final int MAX_ERRORS = 10;

  private TopologyPlanner() {}

  /**
   * Plans the next step of a Cluster that has its references from {@link TopologyNames}.
   *
   * @param spec of the class
   * @param templates of the class, in the API versions in which the class refers to them
   * @param hooked whether a runtime extension is registered, so that an upgrade waits for hooks
   * @throws TopologyFailure if a user must change the Cluster, the class or a template
   * @throws ExternalPatches.Unanswered if the calls of {@code external} must be made first
   */
  public static TopologyPlan plan(
      Cluster cluster,
      ClusterClassSpec spec,
      Map<TemplateKey, ObjectNode> templates,
      CurrentTopology current,
      boolean hooked,
      ExternalPatches external) {
    return plan(cluster, spec, templates, current, hooked, external, UnaryOperator.identity());
  }

  /**
   * Plans the state after an upgrade has gone as far as it may. The class has no external patches.
   *
   * @throws ExternalPatches.Unanswered if an extension plans that upgrade
   */
  public static TopologyPlan planFinalState(
      Cluster cluster,
      ClusterClassSpec spec,
      Map<TemplateKey, ObjectNode> templates,
      CurrentTopology current) {
    return planFinalState(
        cluster, spec, templates, current, new ExternalPatches(new ClusterClass()));
  }

  /** The same for any class. */
  public static TopologyPlan planFinalState(
      Cluster cluster,
      ClusterClassSpec spec,
      Map<TemplateKey, ObjectNode> templates,
      CurrentTopology current,
      ExternalPatches external) {
    return plan(
        cluster,
        spec,
        templates,
        current,
        false,
        external,
        steps -> steps.atTheEnd(cluster.getSpec().topology.version));
  }

  private static TopologyPlan plan(
      Cluster stored,
      ClusterClassSpec spec,
      Map<TemplateKey, ObjectNode> templates,
      CurrentTopology current,
      boolean hooked,
      ExternalPatches external,
      UnaryOperator<UpgradeSteps> advance) {
    Cluster cluster = withDefaults(stored, spec);
    UpgradeSteps next =
        UpgradePlanner.plan(
            cluster, spec, WorkersFacts.of(cluster, current), current, hooked, external);
    checkRemainingSteps(cluster, spec, templates, current, external, next);
    UpgradeSteps upgrade = advance.apply(next);
    List<TopologyPart> parts =
        parts(
            cluster,
            spec,
            new ClassTemplates(cluster, spec, templates, current.templates(), external),
            current,
            upgrade);

    List<PartPlan> plans = planAll(parts);
    List<ObjectNode> healthChecks =
        parts.stream().flatMap(part -> part.computeHealthCheck().stream()).toList();
    Leftovers leftovers = Leftovers.find(current, upgrade.workers().keySet(), plans, healthChecks);

    List<ObjectNode> apply = new ArrayList<>();
    plans.forEach(plan -> apply.addAll(plan.copies()));
    plans.forEach(plan -> plan.object().ifPresent(apply::add));
    apply.addAll(healthChecks);
    return new TopologyPlan(
        List.copyOf(apply),
        leftovers.unwanted(),
        upgrade,
        leftovers.waits()
            || plans.stream().anyMatch(PartPlan::waits)
            || !upgrade.reason().isEmpty(),
        plans.stream().flatMap(plan -> plan.sources().stream()).toList());
  }

  /**
   * Before an upgrade takes a step, applies the patches for each version that is still to come. A
   * class that rejects one, for example because it has no image for it, thus stops the upgrade
   * before it begins. Extensions are not asked about future steps.
   */
  private static void checkRemainingSteps(
      Cluster cluster,
      ClusterClassSpec spec,
      Map<TemplateKey, ObjectNode> templates,
      CurrentTopology current,
      ExternalPatches external,
      UpgradeSteps next) {
    if (!next.startsStep() || !ClassVariables.findExternal(spec).isEmpty()) {
      return;
    }
    for (UpgradeSteps step : next.remaining()) {
      ClassTemplates patched =
          new ClassTemplates(cluster, spec, templates, current.templates(), external);
      planAll(parts(cluster, spec, patched, current, step));
    }
  }

  /** Every part notes its questions to extensions, so that one call asks them all. */
  private static List<PartPlan> planAll(List<TopologyPart> parts) {
    List<PartPlan> plans = new ArrayList<>();
    ExternalPatches.Unanswered unanswered = null;
    for (TopologyPart part : parts) {
      try {
        plans.add(planPart(part));
      } catch (ExternalPatches.Unanswered e) {
        unanswered = e;
      }
    }
    if (unanswered != null) {
      throw unanswered;
    }
    return plans;
  }

  private static PartPlan planPart(TopologyPart part) {
    return switch (part.state()) {
      case FOLLOWING -> part.computeDesired();
      case WAITING_FOR_UPGRADE -> PartPlan.keeping(part.currentTemplates(), false);
      case DELETING -> PartPlan.keeping(part.currentTemplates(), true);
    };
  }

  private static List<TopologyPart> parts(
      Cluster cluster,
      ClusterClassSpec spec,
      ClassTemplates templates,
      CurrentTopology current,
      UpgradeSteps upgrade) {
    ObjectNode variables = Builtins.ofCluster(cluster);
    ClusterTopology.ControlPlaneTopology controlPlane =
        Objects.requireNonNullElseGet(
            cluster.getSpec().topology.controlPlane, ClusterTopology.ControlPlaneTopology::new);
    List<TopologyPart> parts = new ArrayList<>();
    parts.add(new InfrastructurePart(cluster, spec.infrastructure.source(), templates, variables));
    parts.add(
        new ControlPlanePart(
            cluster,
            controlPlane,
            spec.controlPlane,
            current.controlPlane(),
            upgrade.controlPlane(),
            templates,
            variables));
    for (MachineDeploymentTopology entry : deployments(cluster)) {
      parts.add(
          new WorkersPart(
              cluster,
              entry,
              WorkersPart.findClass(spec, entry),
              current.deployment(entry.name),
              upgrade.workers().get(entry.name),
              templates,
              variables));
    }
    for (MachinePoolTopology entry : pools(cluster)) {
      parts.add(
          new PoolPart(
              cluster,
              entry,
              PoolPart.findClass(spec, entry),
              current.pool(entry.name),
              upgrade.workers().get(WorkerKind.POOL.key(entry.name)),
              templates,
              variables));
    }
    return parts;
  }

  /** A copy with the current defaults of the class: a variable may be newer than the Cluster. */
  private static Cluster withDefaults(Cluster cluster, ClusterClassSpec spec) {
    ObjectNode tree = Mapper.toTree(cluster);
    ObsoleteDefaults.ignore(tree, spec);
    List<FieldError> errors =
        Variables.complete(spec, tree.withObject("/spec/topology"), Optional.empty(), new Budget());
    if (!errors.isEmpty()) {
      throw new TopologyFailure(
          String.join("; ", errors.stream().limit(MAX_ERRORS).map(FieldError::toString).toList()));
    }
    return Mapper.fromTree(tree, Cluster.class);
  }

  static List<MachinePoolTopology> pools(Cluster cluster) {
    var workers = cluster.getSpec().topology.workers;
    return workers == null || workers.machinePools == null ? List.of() : workers.machinePools;
  }

  static List<MachineDeploymentTopology> deployments(Cluster cluster) {
    var workers = cluster.getSpec().topology.workers;
    return workers == null || workers.machineDeployments == null
        ? List.of()
        : workers.machineDeployments;
  }
}
