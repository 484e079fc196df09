package io.clusterapi.cluster.planning.topology;

import io.clusterapi.cluster.planning.state.ClusterReason;
import io.clusterapi.cluster.planning.state.StoredJson;
import io.clusterapi.events.Meta;
import io.clusterapi.events.ResourceChanged;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.planning.Note;
import io.clusterapi.topology.plan.TemplateKey;
import io.clusterapi.topology.plan.TopologyLabels;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Makes a ClusterClass an owner of its templates, which other services store. A class claims no
 * foreign template, and no copy that belongs to a Cluster.
 */
public final class TemplateClaims {
  public static final String OPERATION = "own-template";

  private static final Duration AFTER_REFUSAL = Duration.ofMinutes(1);

  /** The template and the class are in one namespace. */
  public record Request(
      String namespace, String kind, String name, String uid, String className, String classUid) {}

  private TemplateClaims() {}

  static boolean concerns(ClusterClass clusterClass, Object change) {
    return change instanceof ResourceChanged changed
        && TemplateKey.all(clusterClass.getSpec()).stream()
            .anyMatch(key ->
                key.kind().equals(changed.getMeta().getKind())
                    && key.name().equals(changed.getMeta().getName()));
  }

  /** A claim that has succeeded stays until the template's next record arrives. */
  static void plan(PlanningScope<ClusterClass, Void> scope) {
    Set<String> wanted = new HashSet<>();
    for (Meta template : findUnclaimed(scope)) {
      Operation claim =
          scope.operation(
              OPERATION, template.getUid(), Long.toString(template.getResourceVersion()));
      wanted.add(claim.id());
      if (claim.progress() == Operation.Progress.FAILED) {
        claim.take(AFTER_REFUSAL);
      } else if (claim.progress() == Operation.Progress.NOT_BEGUN) {
        claim.begin(
            StoredJson.text(
                new Request(
                    scope.snapshot().namespace(),
                    template.getKind(),
                    template.getName(),
                    template.getUid(),
                    scope.object().getMetadata().getName(),
                    scope.uid())),
            Note.of(
                ClusterReason.TemplateOwned,
                "it refers to %s %s",
                template.getKind(),
                template.getName()));
      }
    }
    scope.operations(OPERATION).stream()
        .filter(claim -> !wanted.contains(claim.id()))
        .forEach(Operation::forget);
  }

  private static List<Meta> findUnclaimed(PlanningScope<ClusterClass, Void> scope) {
    if (scope.object().isMarkedForDeletion()) {
      return List.of();
    }
    return TemplateKey.all(scope.object().getSpec()).stream()
        .filter(key -> !key.isForeign() && key.kind().endsWith("Template"))
        .flatMap(
            key -> scope.snapshot().view(ResourceChanged.class, key.kind(), key.name()).stream())
        .map(ResourceChanged::getMeta)
        .filter(template -> template.getDeletedAt() == null)
        .filter(template -> !template.getLabels().containsKey(TopologyLabels.OWNED))
        .filter(template ->
            template.getOwners().stream().noneMatch(owner -> owner.getUid().equals(scope.uid())))
        .toList();
  }
}
