package io.clusterapi.bridge.planning;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.clusterapi.events.Condition;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.Endpoint;
import io.clusterapi.events.Meta;
import io.clusterapi.events.Owner;
import io.clusterapi.model.Groups;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An object of a foreign provider. Its fields may hold anything, so every text and list that comes
 * from here is bounded.
 */
public record HostObject(JsonNode tree, Contract contract) {
  /** Stands for an object that the host does not show. */
  public static final HostObject EMPTY =
      new HostObject(MissingNode.getInstance(), Contract.V1BETA2);

  static final String READY = "Ready";

  private static final int MAX_TEXT = 1_024;
  private static final int MAX_ITEMS = 100;

  public String uid() {
    return text("/metadata/uid");
  }

  public boolean isDeleting() {
    return !text("/metadata/deletionTimestamp").isEmpty();
  }

  /** The text at a JSON pointer; empty without one. */
  public String text(String pointer) {
    return text(tree.at(pointer));
  }

  static String text(JsonNode value) {
    String text = value.isTextual() ? value.asText() : "";
    return text.substring(0, Math.min(text.length(), MAX_TEXT));
  }

  static Stream<JsonNode> items(JsonNode list) {
    return list.valueStream().limit(MAX_ITEMS);
  }

  static Stream<Map.Entry<String, JsonNode>> fields(JsonNode map) {
    return map.propertyStream().limit(MAX_ITEMS);
  }

  static Map<String, String> texts(JsonNode map) {
    Map<String, String> texts = new TreeMap<>();
    fields(map).forEach(field -> texts.put(field.getKey(), text(field.getValue())));
    return texts;
  }

  /** A field of {@code status.initialization}; contract v1beta1 has {@code status.ready} for it. */
  boolean isInitialized(String field) {
    return tree.at(
            contract == Contract.V1BETA1 ? "/status/ready" : "/status/initialization/" + field)
        .asBoolean();
  }

  /** Null until host and port are set. */
  Endpoint endpoint() {
    String host = text("/spec/controlPlaneEndpoint/host");
    int port = tree.at("/spec/controlPlaneEndpoint/port").asInt();
    return host.isEmpty() || port == 0 ? null : new Endpoint(host, port);
  }

  List<Owner> owners() {
    return tree.at("/metadata/ownerReferences").valueStream().map(HostObject::readOwner).toList();
  }

  static Owner readOwner(JsonNode reference) {
    return new Owner(
        text(reference.path("apiVersion")),
        text(reference.path("kind")),
        text(reference.path("name")),
        text(reference.path("uid")),
        reference.path("controller").asBoolean());
  }

  /** The conditions. A terminal failure of contract v1beta1 shows as Ready. */
  List<Condition> conditions() {
    JsonNode newer = tree.at("/status/v1beta2/conditions");
    List<Condition> conditions =
        items(newer.isEmpty() ? tree.at("/status/conditions") : newer)
            .map(HostObject::readCondition)
            .toList();
    String failure = text("/status/failureMessage");
    return failure.isEmpty()
        ? conditions
        : withReady(conditions, ConditionStatus.FALSE, "ProviderFailed", failure);
  }

  /** Replaces the condition Ready. The object that mirrors it keeps the time of the change. */
  static List<Condition> withReady(
      List<Condition> conditions, ConditionStatus status, String reason, String message) {
    List<Condition> all = new ArrayList<>(conditions);
    all.removeIf(condition -> condition.getType().equals(READY));
    all.addFirst(new Condition(READY, status, reason, message, Instant.EPOCH, 0L));
    return all;
  }

  private static Condition readCondition(JsonNode condition) {
    ConditionStatus status =
        switch (text(condition.path("status"))) {
          case "True" -> ConditionStatus.TRUE;
          case "False" -> ConditionStatus.FALSE;
          default -> ConditionStatus.UNKNOWN;
        };
    return new Condition(
        text(condition.path("type")),
        status,
        text(condition.path("reason")),
        text(condition.path("message")),
        readTime(text(condition.path("lastTransitionTime"))),
        condition.path("observedGeneration").asLong());
  }

  private static Instant readTime(String text) {
    try {
      return text.isEmpty() ? Instant.EPOCH : OffsetDateTime.parse(text).toInstant();
    } catch (DateTimeParseException _) {
      return Instant.EPOCH;
    }
  }

  /** The identity for events. Annotations of other programs may repeat the spec, and stay out. */
  Meta meta(ObjectName name, String cluster) {
    Map<String, String> annotations = texts(tree.at("/metadata/annotations"));
    annotations.keySet().removeIf(key -> !key.startsWith(Groups.CLUSTER + "/"));
    return Meta.newBuilder()
        .setApiVersion(text("/apiVersion"))
        .setKind(name.kind())
        .setNamespace(name.namespace())
        .setName(name.name())
        .setUid(uid())
        .setCluster(cluster)
        .setResourceVersion(0)
        .setGeneration(tree.at("/metadata/generation").asLong())
        .setCreatedAt(readTime(text("/metadata/creationTimestamp")))
        .setDeletedAt(isDeleting() ? readTime(text("/metadata/deletionTimestamp")) : null)
        .setLabels(texts(tree.at("/metadata/labels")))
        .setAnnotations(annotations)
        .setFinalizers(items(tree.at("/metadata/finalizers")).map(HostObject::text).toList())
        .setOwners(owners().stream().limit(MAX_ITEMS).toList())
        .build();
  }

  /** Leaves out the contents, which may be secret. */
  @Override
  public String toString() {
    return text("/kind") + " " + text("/metadata/name");
  }
}
