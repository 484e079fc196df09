package io.clusterapi.loop.persistence;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.AccessKinds;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.usage.Usage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the store derives from an object: its cluster, and what a change touched. */
public final class ObjectShape {
  /** Upstream's label that names the Cluster of an object. */
  public static final String CLUSTER_LABEL = "cluster.x-k8s.io/cluster-name";

  /**
   * Conditions whose status planners read, or people and their scripts wait for. All others only
   * show progress ("SubnetsReady"): planners read fields instead.
   */
  public static final Set<String> ACTED_UPON =
      Set.of(
          "Ready",
          "Available",
          "WorkersAvailable",
          "WorkloadsHealthy",
          "UpToDate",
          "NodeHealthy",
          "HealthCheckSucceeded",
          "OwnerRemediated",
          "Deleting",
          "Paused");

  private static final Set<String> NOT_SPEC = Set.of("apiVersion", "kind", "metadata", "status");

  private static final Set<String> VERSION = Set.of("resourceVersion");

  private static final Set<String> BOOKKEEPING = Set.of("resourceVersion", "managedFields");

  private static final Set<String> COUNTED =
      Set.of("resourceVersion", "managedFields", "generation");

  // In conditions of the old style, the time changes with the reason.
  private static final Set<String> WORDING =
      Set.of("status", "reason", "message", "severity", "lastTransitionTime");

  private ObjectShape() {}

  /**
   * Name of the Cluster that an object belongs to: a Cluster's own name, else {@code
   * spec.clusterName}, else the label, else empty. Objects outside namespaces belong to no Cluster,
   * even if a chart labels them with one: a service would not find a labelled identity, and its
   * restrictions would not apply. Templates and identities in a namespace belong to none either,
   * since several Clusters may refer to them. Nor do address pools, claims and addresses: one
   * planner must see them all. Infrastructure and control plane belong to the Cluster that owns
   * them. The label does not count for stores and schedules, which serve many Clusters.
   */
  public static String cluster(Kind kind, JsonNode object) {
    if (!kind.namespaced() || isForAll(kind) || AccessKinds.contains(kind.kind())) {
      return "";
    }
    JsonNode metadata = object.path("metadata");
    if (kind.kind().equals("Cluster") && kind.group().equals("cluster.x-k8s.io")) {
      return metadata.path("name").asText();
    }
    String named = object.path("spec").path("clusterName").asText("");
    if (!named.isEmpty() || kind.group().equals(Groups.OPERATIONS)) {
      return named;
    }
    String label = metadata.path("labels").path(CLUSTER_LABEL).asText("");
    return Usage.isFoundation(kind) ? adopter(object, label) : label;
  }

  /**
   * The Cluster that owns an infrastructure cluster or a control plane. The label alone does not
   * decide. A user may remove it: a Cluster that is being deleted would then miss the object and be
   * gone before its network. A user may also copy it from another cluster's manifest: an object
   * that has only the label waits for a Cluster that refers to it.
   */
  private static String adopter(JsonNode object, String label) {
    List<String> owners = new ArrayList<>();
    for (JsonNode owner : object.path("metadata").path("ownerReferences")) {
      if (owner.path("kind").asText().equals("Cluster")) {
        owners.add(owner.path("name").asText());
      }
    }
    if (owners.contains(label)) {
      return label;
    }
    if (!object.has("status")) {
      return "";
    }
    return owners.isEmpty() ? label : owners.getFirst();
  }

  private static boolean isForAll(Kind kind) {
    return Usage.isTemplate(kind)
        || kind.kind().endsWith("Identity")
        || kind.kind().equals("ClusterClass")
        || kind.kind().equals("HelmChartProxy")
        || kind.group().equals(Groups.IPAM);
  }

  /** Equal except for resourceVersion and the timestamps of managedFields. */
  public static boolean sameContent(ObjectNode one, ObjectNode other) {
    return sameBut(one, other, Set.of("metadata"))
        && sameBut(one.path("metadata"), other.path("metadata"), VERSION);
  }

  /**
   * Equal except for what only people read: reasons and messages of conditions, whether a condition
   * that does not hold is False or Unknown, conditions that are not in {@link #ACTED_UPON}, and a
   * Cluster's {@code status.freshness}.
   */
  public static boolean sameButForWording(ObjectNode one, ObjectNode other) {
    return sameBut(one, other, Set.of("metadata", "status"))
        && sameBut(one.path("metadata"), other.path("metadata"), VERSION)
        && sameButForWording(statusWithoutFreshness(one), statusWithoutFreshness(other));
  }

  private static JsonNode statusWithoutFreshness(ObjectNode object) {
    JsonNode status = object.path("status");
    if (status instanceof ObjectNode fields && fields.has("freshness")) {
      ObjectNode copy = fields.objectNode().setAll(fields);
      return copy.without("freshness");
    }
    return status;
  }

  private static boolean sameButForWording(JsonNode one, JsonNode other) {
    if (!one.isObject() || !other.isObject()) {
      return same(one, other);
    }
    if (one.size() != other.size()) {
      return false;
    }
    for (Map.Entry<String, JsonNode> field : one.properties()) {
      JsonNode counterpart = other.path(field.getKey());
      boolean equal =
          field.getKey().equals("conditions")
              ? sameTruths(field.getValue(), counterpart)
              : sameButForWording(field.getValue(), counterpart);
      if (!equal) {
        return false;
      }
    }
    return true;
  }

  private static boolean sameTruths(JsonNode one, JsonNode other) {
    if (!one.isArray() || one.size() != other.size()) {
      return same(one, other);
    }
    for (int i = 0; i < one.size(); i++) {
      String type = one.get(i).path("type").asText();
      boolean equal =
          ACTED_UPON.contains(type)
              ? sameBut(one.get(i), other.get(i), WORDING)
                  && holds(one.get(i)) == holds(other.get(i))
              : type.equals(other.get(i).path("type").asText());
      if (!equal) {
        return false;
      }
    }
    return true;
  }

  private static boolean holds(JsonNode condition) {
    return condition.path("status").asText().equals("True");
  }

  /**
   * Equal objects except for some fields of the first level. All other fields must be equal as a
   * whole.
   */
  private static boolean sameBut(JsonNode one, JsonNode other, Set<String> fields) {
    if (!one.isObject() || !other.isObject()) {
      return same(one, other);
    }
    int counted = 0;
    for (Map.Entry<String, JsonNode> field : one.properties()) {
      if (!fields.contains(field.getKey())) {
        counted++;
        if (!same(field.getValue(), other.path(field.getKey()))) {
          return false;
        }
      }
    }
    for (Map.Entry<String, JsonNode> field : other.properties()) {
      counted -= fields.contains(field.getKey()) ? 0 : 1;
    }
    return counted == 0;
  }

  /**
   * Which aspects differ, as a sum of {@link JournalEntry#DESIRED} and {@link
   * JournalEntry#OBSERVED}.
   */
  public static int aspects(ObjectNode before, ObjectNode after) {
    if (before == null) {
      return JournalEntry.DESIRED | (after.has("status") ? JournalEntry.OBSERVED : 0);
    }
    boolean observed = !same(before.path("status"), after.path("status"));
    boolean desired =
        specChanged(before, after)
            || !sameBut(before.path("metadata"), after.path("metadata"), BOOKKEEPING);
    return (desired ? JournalEntry.DESIRED : 0) | (observed ? JournalEntry.OBSERVED : 0);
  }

  /** Whether metadata differ only in fields that the store and the API maintain themselves. */
  public static boolean sameIdentity(ObjectNode one, ObjectNode other) {
    return sameBut(one.path("metadata"), other.path("metadata"), COUNTED);
  }

  /**
   * Whether anything except metadata and status differs. Such a change increases the generation.
   */
  public static boolean specChanged(ObjectNode before, ObjectNode after) {
    return !sameBut(before, after, NOT_SPEC);
  }

  /**
   * Fills in the resource version for readers. Answers a new object with new metadata. Everything
   * else is shared with the original, since nobody may modify stored objects.
   */
  public static ObjectNode withVersion(ObjectNode object, long revision) {
    ObjectNode copy = withOwnMetadata(object);
    ((ObjectNode) copy.path("metadata")).put("resourceVersion", Long.toString(revision));
    return copy;
  }

  /**
   * Fills in the resource version of an object that nobody else has seen, such as one just read
   * from text. Copies nothing.
   */
  public static ObjectNode fillIn(ObjectNode object, long revision) {
    ((ObjectNode) object.path("metadata")).put("resourceVersion", Long.toString(revision));
    return object;
  }

  /**
   * Fills in the resource version in the text of a stored object, which has none. Reads only the
   * text before {@code metadata}, usually apiVersion and kind.
   *
   * @throws IllegalArgumentException when the text is not an object with metadata
   */
  static String withVersion(String text, long revision) {
    int at = startOfMetadata(text);
    String version = "\"resourceVersion\":\"" + revision + "\"";
    boolean alone = text.charAt(at) == '}';
    return new StringBuilder(text.length() + 48)
        .append(text, 0, at)
        .append(version)
        .append(alone ? "" : ",")
        .append(text, at, text.length())
        .toString();
  }

  private static int startOfMetadata(String text) {
    try (JsonParser parser = Mapper.json().createParser(text)) {
      parser.nextToken();
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        boolean metadata = parser.currentName().equals("metadata");
        JsonToken value = parser.nextToken();
        if (metadata && value == JsonToken.START_OBJECT) {
          return (int) parser.currentLocation().getCharOffset();
        }
        parser.skipChildren();
      }
    } catch (IOException e) {
      throw new IllegalArgumentException("a stored object is not JSON", e);
    }
    throw new IllegalArgumentException("a stored object has no metadata");
  }

  /**
   * The object as it is stored. Shares the same parts with the original as {@link #withVersion}.
   */
  public static ObjectNode withoutVersion(ObjectNode object) {
    ObjectNode copy = withOwnMetadata(object);
    if (copy.path("metadata") instanceof ObjectNode metadata) {
      metadata.remove("resourceVersion");
    }
    return copy;
  }

  // Otherwise each change copies a status of 15 KB four times, a tenth of the cost of planning.
  private static ObjectNode withOwnMetadata(ObjectNode object) {
    ObjectNode copy = object.objectNode();
    copy.setAll(object);
    if (object.get("metadata") instanceof ObjectNode metadata) {
      ObjectNode own = metadata.objectNode();
      own.setAll(metadata);
      copy.set("metadata", own);
    }
    return copy;
  }

  // Compares numbers by value: a tree made from a Java long and one read from text differ only in
  // the class of the node.
  private static boolean same(JsonNode one, JsonNode other) {
    return one.equals(
        (left, right) ->
            left.equals(right)
                    || (left.isNumber()
                        && right.isNumber()
                        && left.decimalValue().compareTo(right.decimalValue()) == 0)
                ? 0
                : 1,
        other);
  }

  /**
   * Whether a removed object is a provider's and went without its planner's consent. A planner that
   * has cleaned up removes its finalizer and the object in one step, so the last state of that
   * object still has the finalizer.
   */
  static boolean isForcedOut(Kind kind, ObjectNode last) {
    boolean ofProvider =
        kind.group().equals(Groups.INFRASTRUCTURE)
            || (kind.group().equals(Groups.CONTROL_PLANE) && kind.owner() != Owner.CONTROLPLANE);
    return ofProvider && last.path("metadata").path("finalizers").isEmpty();
  }
}
