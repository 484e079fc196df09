package io.clusterapi.cluster.planning;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.ClusterClassStatus;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Shows the variables of a ClusterClass in its status. A change of the class also replans its
 * Clusters.
 */
public final class ClusterClassController implements Controller<ClusterClass> {

  @Override
  public Class<ClusterClass> type() {
    return ClusterClass.class;
  }

  @Override
  public boolean isAffectedBy(ClusterClass object, Object change) {
    return false;
  }

  @Override
  public ResourcePlan<ClusterClass> plan(ClusterClass object, ClusterSnapshot snapshot) {
    if (object.getStatus() == null) {
      object.setStatus(new ClusterClassStatus());
    }
    ClusterClassStatus status = object.getStatus();
    boolean paused =
        object.getMetadata().getAnnotations() != null
            && object.getMetadata().getAnnotations().containsKey(ClusterController.PAUSED);
    set(
        object,
        snapshot,
        Conditions.of(
            "Paused",
            paused,
            (paused ? ClusterReason.Paused : ClusterReason.NotPaused).name(),
            ""));
    if (!paused) {
      status.variables = variables(object.getSpec());
      set(object, snapshot, positive(ClusterReason.VariablesReady));
      set(object, snapshot, positive(ClusterReason.RefVersionsUpToDate));
      status.observedGeneration = object.getMetadata().getGeneration();
    }
    return ResourcePlan.of(object).build();
  }

  /** Admission refuses a class with invalid variables, so a stored class is valid. */
  private static Condition positive(ClusterReason reason) {
    return Conditions.of(reason.name(), true, reason.name(), "");
  }

  private static void set(ClusterClass object, ClusterSnapshot snapshot, Condition condition) {
    object.getStatus().conditions =
        Conditions.set(
            object.getStatus().conditions,
            condition,
            object.getMetadata().getGeneration(),
            snapshot.now());
  }

  private static List<ClusterClassStatus.StatusVariable> variables(ClusterClassSpec spec) {
    if (spec.variables == null) {
      return null;
    }
    Stream<ClusterClassStatus.StatusVariable> all =
        spec.variables.stream().map(ClusterClassController::variable);
    return all.sorted(Comparator.comparing(variable -> variable.name)).toList();
  }

  private static ClusterClassStatus.StatusVariable variable(ClusterClassSpec.Variable variable) {
    ClusterClassStatus.Definition definition = new ClusterClassStatus.Definition();
    definition.from = "inline";
    definition.required = variable.required;
    definition.deprecatedV1Beta1Metadata = variable.deprecatedV1Beta1Metadata;
    definition.schema = variable.schema;
    ClusterClassStatus.StatusVariable shown = new ClusterClassStatus.StatusVariable();
    shown.name = variable.name;
    shown.definitionsConflict = false;
    shown.definitions = List.of(definition);
    return shown;
  }
}
