package io.clusterapi.model.admission;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/** Rules of a kind beyond its schema, as in upstream's webhooks. */
public interface Rules {

  /**
   * Refuses upstream's features that this project lacks, before the schema would call their fields
   * unknown.
   */
  default void refuseUnsupported(ObjectNode object, Problems problems) {}

  /**
   * Sets defaults that depend on other fields or on the stored object. Applying them twice must
   * change nothing, and values of the wrong type must stay, since the schema refuses them.
   */
  default void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {}

  /**
   * Checks rules that the schema cannot express. Only called when every value has the type of its
   * field.
   */
  default void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {}
}
