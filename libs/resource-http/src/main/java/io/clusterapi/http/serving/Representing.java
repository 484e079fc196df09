package io.clusterapi.http.serving;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.filter.JsonPointerBasedFilter;
import com.fasterxml.jackson.core.filter.TokenFilter;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.Tables;
import io.clusterapi.http.protocol.Tables.IncludeObject;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Schemas;
import io.clusterapi.model.conditions.Reconciling;
import io.clusterapi.model.conversion.Conversion;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/** Stored objects in the version and shape a request wants. */
public final class Representing {
  private static final TokenFilter METADATA = new JsonPointerBasedFilter("/metadata");

  private final ObjectRules rules;
  private final Clock clock;

  Representing(ObjectRules rules, Clock clock) {
    this.rules = rules;
    this.clock = clock;
  }

  /** Whether the client gets this text of a stored object unchanged. */
  static boolean isAsStored(Call call, String stored) {
    return call.representation().equals(Representation.JSON)
        && call.path().version().equals(call.kind().storageVersion())
        && isShownAsStored(call.kind(), stored);
  }

  /** Whether a client of the storage version gets this text unchanged. It does not parse it. */
  public static boolean isShownAsStored(Kind kind, String stored) {
    return Conversion.isShownAsStored(kind.kind())
        && !Reconciling.mayBeNew(kind.kind(), stored)
        && Schemas.of(kind).isSurelyDecodable(stored);
  }

  /** Parses as much of a stored object as the wanted shape needs. */
  static ObjectNode parse(Call call, String stored) {
    if (call.representation().shape() == Representation.Shape.METADATA) {
      return JsonNodeFactory.instance
          .objectNode()
          .set("metadata", ListSelection.readField(stored, METADATA));
    }
    try {
      return (ObjectNode) Mapper.json().readTree(stored);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the store holds an object that is not JSON", e);
    }
  }

  /** An item of a list, or a row of a table. */
  ObjectNode entry(Call call, ObjectNode stored) {
    if (call.representation().shape() != Representation.Shape.TABLE) {
      return one(call, stored);
    }
    IncludeObject include = IncludeObject.parse(call.query().get("includeObject"));
    return Tables.row(
        call.kind(),
        stored,
        include == IncludeObject.OBJECT ? served(call, stored) : stored,
        include,
        clock.instant());
  }

  ObjectNode one(Call call, ObjectNode stored) {
    return switch (call.representation().shape()) {
      case OBJECT -> served(call, stored);
      case METADATA -> Tables.metadataOnly(stored);
      case TABLE -> {
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        metadata.put("resourceVersion", Metadata.text(stored, "resourceVersion"));
        yield table(call, List.of(stored), metadata);
      }
    };
  }

  ObjectNode list(Call call, List<ObjectNode> stored, ObjectNode metadata) {
    if (call.representation().shape() == Representation.Shape.TABLE) {
      return table(call, stored, metadata);
    }
    boolean partial = call.representation().shape() == Representation.Shape.METADATA;
    ObjectNode list = JsonNodeFactory.instance.objectNode();
    list.put("kind", partial ? "PartialObjectMetadataList" : call.kind().listKind());
    list.put("apiVersion", partial ? "meta.k8s.io/v1" : call.path().apiVersion());
    list.set("metadata", metadata);
    ArrayNode items = list.putArray("items");
    for (ObjectNode object : stored) {
      items.add(partial ? Tables.metadataOnly(object) : served(call, object));
    }
    return list;
  }

  private ObjectNode table(Call call, List<ObjectNode> stored, ObjectNode metadata) {
    IncludeObject include = IncludeObject.parse(call.query().get("includeObject"));
    List<ObjectNode> served = stored;
    if (include == IncludeObject.OBJECT) {
      served = new ArrayList<>(stored.size());
      for (ObjectNode object : stored) {
        served.add(served(call, object));
      }
    }
    return Tables.table(call.kind(), stored, served, metadata, include, clock.instant());
  }

  private ObjectNode served(Call call, ObjectNode stored) {
    return rules.toVersion(call.kind(), Reconciling.showIfNew(stored), call.path().version());
  }
}
