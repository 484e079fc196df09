package io.clusterapi.http.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.model.rollout.RolloutControls;
import io.clusterapi.model.rollout.Rollouts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The fields with which users guard a cluster. Flux moves the fields of kubectl into its own entry
 * of {@code managedFields}, so that its next apply removes them. A safeguard passes to the manager
 * {@code capi-safeguards} instead, until an apply declares it. Left with kubectl, it would be drift
 * at each reconciliation.
 */
public final class SafeguardFields {
  private static final ManagedFields.Manager KEEPER =
      new ManagedFields.Manager("capi-safeguards", ManagedFields.UPDATE, "");

  /** The managers that set single fields, which no manifest has. */
  private static final Set<String> BY_COMMAND =
      Set.of(KEEPER.name(), "kubectl-annotate", "kubectl-patch", "kubectl-edit");

  /** Annotations that count only with the value {@code true}. */
  private static final List<String> SWITCHES =
      List.of(Protection.ANNOTATION, RolloutControls.PAUSED);

  /** Annotations that count with any value. */
  private static final List<String> MARKERS =
      List.of(
          Rollouts.POLICY,
          RolloutControls.SKIP,
          "cluster.x-k8s.io/paused",
          "cluster.x-k8s.io/skip-remediation",
          "addons.clusterapi.io/keep-releases");

  private SafeguardFields() {}

  /** The safeguards that a write removes or switches off. */
  public static List<String> findRemoved(JsonNode before, JsonNode after) {
    List<String> removed = new ArrayList<>(findAnnotations(before));
    removed.removeAll(findAnnotations(after));
    if (isPaused(before) && !isPaused(after)) {
      removed.add("spec.paused");
    }
    return removed;
  }

  /**
   * A manifest that replaces the whole object keeps a protection that a command has set. Returns
   * the warning for the user if it does so.
   */
  public static Optional<String> keepProtection(ObjectNode live, ObjectNode next) {
    if (!Protection.isOn(live) || next.at("/metadata/annotations").has(Protection.ANNOTATION)) {
      return Optional.empty();
    }
    FieldSet field = ofAnnotations(List.of(Protection.ANNOTATION));
    ManagedFields managed = ManagedFields.of(live);
    if (managed.managers().stream()
        .filter(manager -> BY_COMMAND.contains(manager.name()))
        .anyMatch(manager -> !managed.owned(manager).intersect(field).isEmpty())) {
      next.withObject("/metadata")
          .withObject("/annotations", JsonNode.OverwriteMode.ALL, false)
          .put(Protection.ANNOTATION, "true");
      return Optional.of(
          ("metadata.annotations[%s]: this annotation is not in the manifest, but it is kept,"
                  + " because it was set with a command."
                  + " To remove the deletion protection, remove the annotation with kubectl annotate, or set"
                  + " it to false in the manifest")
              .formatted(Protection.ANNOTATION));
    }
    return Optional.empty();
  }

  /** Takes back the safeguards that a client has assigned to an applier that did not have them. */
  static void undoTakeover(Kind kind, ObjectNode live, ManagedFields sent, Instant now) {
    FieldSet safeguards = find(kind, live);
    if (safeguards.isEmpty()) {
      return;
    }
    ManagedFields stored = ManagedFields.of(live);
    for (ManagedFields.Manager manager : sent.managers()) {
      FieldSet taken = sent.owned(manager).intersect(safeguards).minus(stored.owned(manager));
      // kubectl takes only what it has declared itself, when it changes to server-side apply.
      if (!taken.isEmpty()
          && manager.operation().equals(ManagedFields.APPLY)
          && !manager.name().equals("kubectl")) {
        sent.own(manager, sent.owned(manager).minus(taken), kind.apiVersion(), now);
        sent.own(KEEPER, sent.owned(KEEPER).union(taken), kind.apiVersion(), now);
      }
    }
  }

  /** An applier that declares a kept safeguard may later remove it. */
  static void handOver(Kind kind, ManagedFields managed, FieldSet declared, Instant now) {
    managed.own(KEEPER, managed.owned(KEEPER).minus(declared), kind.apiVersion(), now);
  }

  /** The labels of a Cluster count too: windows, policies, schedules and charts select by them. */
  private static FieldSet find(Kind kind, JsonNode object) {
    FieldSet fields = ofAnnotations(findAnnotations(object));
    if (isPaused(object)) {
      fields.at("f:spec").at("f:paused").mark();
    }
    if (kind.kind().equals("Cluster")) {
      object
          .at("/metadata/labels")
          .forEachEntry((key, _) -> fields.at("f:metadata").at("f:labels").at("f:" + key).mark());
    }
    return fields;
  }

  private static FieldSet ofAnnotations(List<String> keys) {
    FieldSet fields = new FieldSet();
    keys.forEach(key -> fields.at("f:metadata").at("f:annotations").at("f:" + key).mark());
    return fields;
  }

  private static List<String> findAnnotations(JsonNode object) {
    JsonNode all = object.at("/metadata/annotations");
    return Stream.concat(
            SWITCHES.stream().filter(key -> all.path(key).asText().equals("true")),
            MARKERS.stream().filter(all::has))
        .toList();
  }

  private static boolean isPaused(JsonNode object) {
    return object.at("/spec/paused").asBoolean();
  }
}
