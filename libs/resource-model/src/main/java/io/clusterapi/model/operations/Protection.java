package io.clusterapi.model.operations;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Groups;
import java.util.List;
import java.util.Map;

/** The annotations with which a user guards a Cluster or a Namespace against deletion. */
public final class Protection {
  public static final String ANNOTATION = Groups.OPERATIONS + "/deletion-protection";

  /**
   * Lets one object that a protected Cluster uses be deleted, unless it holds its data or keys.
   * Also lets a Secret lose the keys of a snapshot, or of a Cluster without protection.
   */
  public static final String ALLOW_DELETION = Groups.OPERATIONS + "/allow-deletion";

  /** Lets the deletion of a cluster destroy the volumes in a container that the cloud deletes. */
  public static final String DELETE_VOLUMES = "azure.clusterapi.io/delete-volumes";

  /** The Secrets {@code CLUSTER-SUFFIX} that nothing can make again for a running cluster. */
  public static final List<String> KEY_SUFFIXES = List.of("ca", "etcd", "proxy", "sa");

  private Protection() {}

  public static boolean appliesTo(String kind) {
    return kind.equals("Cluster") || kind.equals("Namespace");
  }

  public static boolean isOn(JsonNode object) {
    return object.at("/metadata/annotations").path(ANNOTATION).asText().equals("true");
  }

  /**
   * @param annotations null for none
   */
  public static boolean isOn(Map<String, String> annotations) {
    return annotations != null && "true".equals(annotations.get(ANNOTATION));
  }
}
