package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;

/** Fields that both a class and a topology may set. The topology overrides the class. */
final class Fields {
  private Fields() {}

  /** Sets the field if the topology or the class has a value. */
  static void put(ObjectNode object, String field, Object fromTopology, Object fromClass) {
    Object value = fromTopology != null ? fromTopology : fromClass;
    if (value != null) {
      object.set(field, Mapper.json().valueToTree(value));
    }
  }

  /** Merges the two values field by field. */
  static void merge(ObjectNode object, String field, Object fromTopology, Object fromClass) {
    for (Object value : new Object[] {fromClass, fromTopology}) {
      if (value != null) {
        JsonNode tree = Mapper.json().valueToTree(value);
        object.withObjectProperty(field).setAll((ObjectNode) tree);
      }
    }
  }
}
