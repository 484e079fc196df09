package io.clusterapi.maas.planning;

import io.clusterapi.model.infrastructure.maas.MaasCluster;
import io.clusterapi.planning.ChildNames;

/** Names of resources in MAAS. */
public final class MaasNames {
  private static final int LONGEST_LABEL = 63;
  private static final int SUFFIX = 6;

  private MaasNames() {}

  /**
   * The API server's name, {@code <cluster>-<6 characters>.<domain>}. The suffix is not random as
   * upstream's is, since a plan repeated after a crash must give the same name.
   */
  public static String apiServer(String cluster, MaasCluster object) {
    String suffix = ChildNames.suffix(SUFFIX, object.getMetadata().getUid(), "api-server");
    int room = LONGEST_LABEL - SUFFIX - 1;
    String head = cluster.length() <= room ? cluster : cluster.substring(0, room);
    String tail = "-" + suffix + "." + object.getSpec().dnsDomain;
    // MAAS takes everything after the first dot for the domain. An endpoint in use keeps its dots.
    var endpoint = object.getSpec().controlPlaneEndpoint;
    boolean inUse = endpoint != null && (head + tail).equals(endpoint.host);
    return (inUse ? head : head.replace('.', '-')) + tail;
  }

  public static String providerId(String zone, String systemId) {
    return "maas:///" + zone + "/" + systemId;
  }
}
