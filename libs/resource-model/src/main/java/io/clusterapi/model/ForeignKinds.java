package io.clusterapi.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The kinds of foreign providers, whose objects the services reach through bridge-svc. */
public final class ForeignKinds {
  /**
   * The annotation by which bridge-svc tells the contract, {@code v1beta1} or {@code v1beta2}, of
   * an object's API version. The host does not store it.
   */
  public static final String CONTRACT_ANNOTATION = "capi.clusterapi.io/contract";

  /** In place of a version: bridge-svc takes the newest that follows a contract. */
  public static final String CONTRACT_VERSION = "contract";

  private static volatile boolean bridged;

  private ForeignKinds() {}

  /** Whether the installation has the bridge. That does not change after the start. */
  public static boolean areBridged() {
    return bridged;
  }

  /** Only the start of a process calls this, and tests. */
  public static void setBridged(boolean present) {
    bridged = present;
  }

  /**
   * @param groupOrApiVersion with or without a version; {@code v1} is the core group
   */
  public static boolean isForeign(String groupOrApiVersion, String kind) {
    String group = groupOrApiVersion.replaceFirst("/.*", "");
    return group.contains(".") && LeftVersions.ofProcess().isForeign(group, kind);
  }

  public static boolean isForeign(JsonNode object) {
    return isForeign(object.path("apiVersion").asText(), object.path("kind").asText());
  }

  /**
   * A foreign kind in one version, for requests to bridge-svc. Only the host knows the plural, so
   * the paths of these requests have the kind in its place.
   */
  public static Kind describe(String apiVersion, String kind) {
    int slash = apiVersion.indexOf('/');
    String version = apiVersion.substring(slash + 1);
    return new Kind(
        apiVersion.substring(0, slash),
        kind,
        kind,
        kind.toLowerCase(Locale.ROOT),
        List.of(),
        List.of(),
        true,
        version,
        List.of(version),
        Owner.BRIDGE,
        GenericKubernetesResource.class,
        false,
        Optional.empty(),
        List.of(),
        false,
        true);
  }
}
