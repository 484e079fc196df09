package io.clusterapi.model.order;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.operations.ProgressStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Tells how far a stored {@link Order} is, and holds one that comes from a file. */
public final class Orders {
  /**
   * An order with this annotation does not begin, and a restore does not go on. Removing the
   * annotation releases the order.
   */
  public static final String HELD = Groups.OPERATIONS + "/held";

  /** The reason in the conditions of a held order. */
  public static final String HELD_REASON = "Held";

  private static final Set<String> KINDS =
      Set.of("EtcdRestore", "CredentialRotation", "DeletionRequest", "AccessGrant");

  /** How far an order is. */
  public enum Stage {
    /** It has changed nothing yet. */
    WAITING,
    BEGUN,
    /** It is done, refused or called off. */
    ENDED
  }

  private Orders() {}

  public static boolean isOrder(String kind) {
    return KINDS.contains(kind);
  }

  public static Stage stageOf(String kind, JsonNode order) {
    JsonNode status = order.path("status");
    Progress progress = Progress.among(Conditions.read(order));
    Stage stage =
        switch (kind) {
          case "DeletionRequest" -> stageOfDeletion(progress);
          case "AccessGrant" ->
              status.has("certificate") || isRefusal(progress) ? Stage.ENDED : Stage.WAITING;
          default -> stageOfPhases(status);
        };
    return stage == Stage.WAITING && order.path("metadata").has("deletionTimestamp")
        ? Stage.ENDED
        : stage;
  }

  /** The stage of a DeletionRequest in this state. */
  public static Stage stageOfDeletion(Progress progress) {
    return switch (progress.reason()) {
      case "ClusterDeleted", "ClusterNotFound" -> Stage.ENDED;
      case "ClusterDeleting" -> Stage.BEGUN;
      default -> Stage.WAITING;
    };
  }

  /** Whether an AccessGrant in this state is refused. */
  public static boolean isRefusal(Progress progress) {
    return progress.isStalled() && !progress.reason().equals(HELD_REASON);
  }

  private static Stage stageOfPhases(JsonNode status) {
    if (status.has("finishedAt")) {
      return Stage.ENDED;
    }
    return status.path("phase").asText("Checking").equals("Checking") ? Stage.WAITING : Stage.BEGUN;
  }

  /**
   * Holds an object from a file, if it is an order that can wait. The file cannot tell whether
   * somebody has called the order off since, or whether it has run.
   */
  public static void hold(String kind, ObjectNode object) {
    // Admission refuses annotations that are no map.
    JsonNode annotations = object.at("/metadata/annotations");
    if (isOrder(kind)
        && canBeHeld(kind, object)
        && (annotations.isObject() || annotations.isMissingNode() || annotations.isNull())) {
      object.withObject("/metadata/annotations").put(HELD, "true");
    }
  }

  /** A begun rotation has the only copy of its keys, and a begun deletion has no way back. */
  public static boolean canBeHeld(String kind, JsonNode order) {
    Stage stage = stageOf(kind, order);
    return stage == Stage.WAITING || (stage == Stage.BEGUN && kind.equals("EtcdRestore"));
  }

  public static boolean isHeld(JsonNode object) {
    return object.at("/metadata/annotations").has(HELD);
  }

  /** A hold never keeps an order from its own deletion. */
  public static boolean isHeld(HasMetadata object) {
    return hasHold(object) && !object.isMarkedForDeletion();
  }

  public static boolean hasHold(HasMetadata object) {
    Map<String, String> annotations = object.getMetadata().getAnnotations();
    return annotations != null && annotations.containsKey(HELD);
  }

  /** Whether the last plan found the order held. */
  public static boolean reportsHold(ProgressStatus status) {
    return Progress.of(status).reason().equals(HELD_REASON);
  }

  /** The commands that drop and release a held order. */
  public static List<String> describeChoices(String kind, String namespace, String name) {
    String order = "%s %s -n %s".formatted(kind.toLowerCase(Locale.ROOT), name, namespace);
    return List.of(
        "To discard it: kubectl delete " + order,
        "To let it run: kubectl annotate %s %s-".formatted(order, HELD));
  }
}
