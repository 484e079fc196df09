package io.clusterapi.model;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The cloud resources that an object is known to lack after a failed creation. A field is immutable
 * only if its resource may exist (ADR 0090). Without the annotation, all of them may.
 */
public enum NotCreated {
  /** The object has no cloud resource. */
  All,
  /**
   * It lacks its main resource, such as the EKS cluster, but may have others, such as a network.
   */
  Main;

  public static final String ANNOTATION = "capi.clusterapi.io/not-created";

  public static boolean mayHaveAny(JsonNode stored) {
    return !All.isOn(stored);
  }

  public static boolean mayHaveMain(JsonNode stored) {
    return mayHaveAny(stored) && !Main.isOn(stored);
  }

  private boolean isOn(JsonNode stored) {
    return stored.at("/metadata/annotations").path(ANNOTATION).asText().equals(name());
  }
}
