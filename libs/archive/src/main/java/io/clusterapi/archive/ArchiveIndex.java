package io.clusterapi.archive;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.DeletedObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The part of an archive that describes the others.
 *
 * @param id of the move or backup that wrote the archive
 * @param plan lists the entries; their parts are numbered from 0, the copied ones first
 * @param backup null unless the archive holds a whole management plane
 */
public record ArchiveIndex<P>(
    String id, String version, Map<Owner, String> identityNamespaces, P plan, OfPlane backup) {

  /**
   * @param uncollected for each service, the deleted owners whose dependants it still had
   */
  public record OfPlane(Instant takenAt, Map<Owner, List<DeletedObject>> uncollected) {}

  /** A Namespace as a plan lists it. It keeps the labels, since identities select by them. */
  public static ObjectNode namespace(String name, JsonNode stored) {
    ObjectNode namespace =
        Mapper.json().createObjectNode().put("apiVersion", "v1").put("kind", "Namespace");
    ObjectNode metadata = namespace.putObject("metadata").put("name", name);
    if (stored != null && stored.at("/metadata/labels").isObject()) {
      metadata.set("labels", stored.at("/metadata/labels"));
    }
    return namespace;
  }
}
