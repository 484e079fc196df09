package io.clusterapi.docker.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.docker.planning.PartKinds;
import io.clusterapi.provider.driver.PartTry;
import java.util.Map;
import java.util.TreeMap;

/** The labels of every container, network and volume that the provider creates. */
final class Labels {
  /** The UID of the DevCluster, DevMachine or DevMachinePool that owns a resource. */
  static final String OWNER = "io.clusterapi.owner-uid";

  static final String OWNER_NAME = "io.clusterapi.owner";

  /** The address of a container. Engines show it only while the container runs. */
  static final String ADDRESS = "io.clusterapi.address";

  /** The number of a pool's instance. */
  private static final String INSTANCE = "io.clusterapi.instance";

  static final String ROLE = "io.clusterapi.role";
  static final String NAMESPACE = "io.clusterapi.namespace";
  static final String CLUSTER = "io.clusterapi.cluster";

  private Labels() {}

  static Map<String, String> of(PartTry attempt) {
    Map<String, String> labels = new TreeMap<>();
    labels.put(OWNER, attempt.owner().mark());
    labels.put(NAMESPACE, attempt.owner().namespace());
    labels.put(CLUSTER, attempt.owner().cluster());
    labels.put(OWNER_NAME, attempt.owner().name());
    if (!instance(attempt).isEmpty()) {
      labels.put(INSTANCE, instance(attempt));
    }
    return labels;
  }

  /** Tells the instances of a pool apart, as the UID does for machines. */
  static String hostId(PartTry attempt) {
    return attempt.owner().mark() + (instance(attempt).isEmpty() ? "" : "-" + instance(attempt));
  }

  private static String instance(PartTry attempt) {
    return PartKinds.instance(attempt.key());
  }

  /** The filter for the resources of the part's owner. */
  static String ownedBy(PartTry attempt) {
    return OWNER + "=" + attempt.owner().mark();
  }

  static boolean isOwned(JsonNode resource, PartTry attempt) {
    return read(resource, OWNER).equals(attempt.owner().mark())
        && read(resource, INSTANCE).equals(instance(attempt));
  }

  /** A label of a resource; empty if it has none of that name. */
  static String read(JsonNode resource, String label) {
    return resource.path("Labels").path(label).asText("");
  }
}
