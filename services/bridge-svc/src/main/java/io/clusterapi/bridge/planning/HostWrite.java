package io.clusterapi.bridge.planning;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.Meta;
import io.clusterapi.events.Owner;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A write to the host, as the request of an operation. It has names only: a template may hold
 * secrets, so its contents are read at each try.
 *
 * @param template null unless the action is CLONE
 */
public record HostWrite(
    Action action,
    ObjectName object,
    Holder owner,
    Map<String, String> labels,
    Claim.Template template) {
  /** The type of the operation. */
  public static final String TYPE = "write-object";

  public enum Action {
    CLONE,
    /** Sets the owner and the labels. */
    OWN,
    DELETE
  }

  /**
   * The Cluster or Machine on whose behalf the bridge writes.
   *
   * @param creators the UIDs of its own owners. A control plane owns a clone only until the Machine
   *     exists.
   */
  public record Holder(
      String kind, String name, String uid, boolean controller, List<String> creators) {
    static Holder of(Meta owner, boolean controller) {
      return new Holder(
          owner.getKind(),
          owner.getName(),
          owner.getUid(),
          controller,
          owner.getKind().equals("Machine")
              ? owner.getOwners().stream().map(Owner::getUid).toList()
              : List.of());
    }

    /** Whether this holder takes the place of an owner, such as its predecessor in a backup. */
    private boolean replaces(Owner other) {
      return creators.contains(other.getUid())
          || (other.getApiVersion().startsWith(Groups.CLUSTER + "/")
              && other.getKind().equals(kind)
              && other.getName().equals(name));
    }

    private ObjectNode toReference() {
      ObjectNode reference = Mapper.json().createObjectNode();
      reference.put("apiVersion", Groups.CLUSTER + "/" + Groups.V1BETA2);
      reference.put("kind", kind).put("name", name).put("uid", uid);
      return controller
          ? reference.put("controller", true).put("blockOwnerDeletion", true)
          : reference;
    }
  }

  public HostWrite {
    labels = new TreeMap<>(labels);
  }

  static HostWrite of(Action action, Claim claim) {
    return new HostWrite(
        action,
        claim.object(),
        Holder.of(claim.owner(), true),
        claim.labels(),
        action == Action.CLONE ? claim.template().orElseThrow() : null);
  }

  /** Makes a Cluster one of the owners of a template, as upstream does. */
  static HostWrite ofTemplate(ObjectName template, Meta cluster) {
    return new HostWrite(Action.OWN, template, Holder.of(cluster, false), Map.of(), null);
  }

  /** The path of the owner in the host. */
  public String ownerPath() {
    return "/apis/%s/%s/namespaces/%s/%ss/%s"
        .formatted(
            Groups.CLUSTER,
            Groups.V1BETA2,
            object.namespace(),
            owner.kind().toLowerCase(Locale.ROOT),
            owner.name());
  }

  /**
   * Whether the owner, just read, still asks for this write. Events may be old: the host's garbage
   * collector would delete an object with a former owner, and a second clone is a second machine.
   */
  public boolean isWantedBy(JsonNode current) {
    JsonNode metadata = current.path("metadata");
    return metadata.path("uid").asText().equals(owner.uid())
        && !metadata.path("annotations").has(Claims.PAUSED)
        && !current.at("/spec/paused").asBoolean()
        && (action != Action.CLONE
            || (!metadata.has("deletionTimestamp")
                && current.at(template.resultField()).asText().isEmpty()));
  }

  public boolean isOwnerOf(HostObject found) {
    return found.owners().stream()
        .filter(reference -> reference.getUid().equals(owner.uid()))
        .anyMatch(reference -> reference.getController() || !owner.controller());
  }

  /** The controller of an object, if the owner must not take its place. */
  Optional<Owner> findRival(HostObject found) {
    return found.owners().stream()
        .filter(reference -> owner.controller() && reference.getController())
        .filter(reference -> !owner.replaces(reference))
        .findFirst();
  }

  /** The merge patch that sets owner and labels; empty if none is needed or allowed. */
  public Optional<ObjectNode> planOwnership(HostObject found) {
    JsonNode metadata = found.tree().path("metadata");
    boolean labelled =
        labels.entrySet().stream()
            .allMatch(label ->
                label.getValue().equals(metadata.path("labels").path(label.getKey()).textValue()));
    if ((labelled && isOwnerOf(found)) || findRival(found).isPresent()) {
      return Optional.empty();
    }
    ObjectNode patch = Mapper.json().createObjectNode();
    ObjectNode next = patch.putObject("metadata");
    next.set("resourceVersion", metadata.path("resourceVersion"));
    labels.forEach(next.putObject("labels")::put);
    ArrayNode references = next.putArray("ownerReferences");
    for (JsonNode reference : metadata.path("ownerReferences")) {
      if (!owner.replaces(HostObject.readOwner(reference))) {
        references.add(reference);
      }
    }
    references.add(owner.toReference());
    return Optional.of(patch);
  }

  /** Builds the new object from its template, in the template's version. */
  public ObjectNode cloneFrom(HostObject source) {
    JsonNode inner = source.tree().at("/spec/template");
    ObjectNode clone =
        inner instanceof ObjectNode fields ? fields.deepCopy() : Mapper.json().createObjectNode();
    clone.put("apiVersion", source.text("/apiVersion")).put("kind", object.kind());
    ObjectNode metadata = clone.putObject("metadata");
    metadata.put("namespace", object.namespace()).put("name", object.name());
    labels.forEach(copyMap(inner, "labels", metadata)::put);
    copyMap(inner, "annotations", metadata)
        .put("cluster.x-k8s.io/cloned-from-name", template.name().name())
        .put("cluster.x-k8s.io/cloned-from-groupkind", template.name().groupKind());
    metadata.putArray("ownerReferences").add(owner.toReference());
    return clone;
  }

  private static ObjectNode copyMap(JsonNode template, String field, ObjectNode metadata) {
    ObjectNode copy = metadata.putObject(field);
    template
        .path("metadata")
        .path(field)
        .properties()
        .forEach(entry -> copy.set(entry.getKey(), entry.getValue()));
    return copy;
  }
}
