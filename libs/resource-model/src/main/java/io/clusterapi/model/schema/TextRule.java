package io.clusterapi.model.schema;

import java.util.Optional;

/** Checks a string against the {@code pattern} and {@code format} of a schema that a user wrote. */
@FunctionalInterface
public interface TextRule {
  /** What the text must be; empty if it is. */
  Optional<String> problem(String text);
}
