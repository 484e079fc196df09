package io.clusterapi.clusterctl.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** Checks that Kafka and PostgreSQL will get their volumes. Their claims name no storage class. */
final class StorageCheck {
  private static final String IS_DEFAULT = "storageclass.kubernetes.io/is-default-class";
  private static final String WAS_DEFAULT = "storageclass.beta.kubernetes.io/is-default-class";

  private StorageCheck() {}

  /**
   * Refuses a cluster that has storage classes but no default. A cluster without any class gets a
   * warning: its storage add-on may still be on its way, and Kubernetes then binds waiting claims.
   */
  static void check(Host host, Choices choices) {
    if (choices.externalServers().size() == 2) {
      return;
    }
    List<ObjectNode> classes = host.list("storage.k8s.io/v1", "StorageClass", "");
    if (classes.stream().anyMatch(StorageCheck::isDefault) || hasVolumes(host)) {
      return;
    }
    if (classes.isEmpty()) {
      host.say(
          "Warning: the cluster has no storage class."
              + " Kafka and PostgreSQL cannot start until you create a default storage class for their volumes.");
      return;
    }
    List<String> names = classes.stream().map(found -> ObjectId.of(found).name()).toList();
    throw Text.failure(
        "Kafka and PostgreSQL need a default storage class. The cluster has only "
            + Text.some(names)
            + ".",
        "Make one the default:\n  kubectl annotate --overwrite storageclass %s \\\n    %s=true"
            .formatted(names.getFirst(), IS_DEFAULT));
  }

  private static boolean isDefault(JsonNode storageClass) {
    JsonNode annotations = storageClass.at("/metadata/annotations");
    return annotations.path(IS_DEFAULT).asBoolean() || annotations.path(WAS_DEFAULT).asBoolean();
  }

  /** An earlier installation has its volumes, or an administrator has prepared some by hand. */
  private static boolean hasVolumes(Host host) {
    return host.list("v1", "PersistentVolumeClaim", Release.NAMESPACE).stream()
            .anyMatch(claim -> claim.at("/status/phase").asText().equals("Bound"))
        || host.list("v1", "PersistentVolume", "").stream()
            .anyMatch(volume ->
                volume.at("/status/phase").asText().equals("Available")
                    && volume.at("/spec/storageClassName").asText().isEmpty());
  }
}
