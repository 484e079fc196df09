package io.clusterapi.docker.planning;

import io.clusterapi.model.infrastructure.docker.DevCluster;
import io.clusterapi.model.infrastructure.docker.DevClusterSpec;
import io.clusterapi.provider.lifecycle.InfraContract;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The parts of a cluster: a network, and a load balancer before its API servers. */
public final class ClusterParts {
  private ClusterParts() {}

  /**
   * @param serverPort the port of the API servers; null for the usual one
   * @param servers addresses of the control-plane machines, sorted
   */
  public static DesiredParts desired(
      DevCluster cluster, Integer serverPort, List<String> servers, Parts known) {
    // Kubeconfigs that have the published port keep it, so the port stays for ever.
    boolean published =
        isHidden(known)
            || (cluster.getStatus() != null && cluster.getStatus().publishedEndpoint != null);
    DesiredParts parts = inEngine(cluster, serverPort, servers, published);
    // A container keeps its image. The new load balancer gets the address of the old one.
    List<PartSpec> current =
        parts.parts().stream()
            .filter(part -> !known.isMadeOtherwise(part, "imageRepository", "imageTag"))
            .toList();
    if (current.size() < parts.parts().size()) {
      return DesiredParts.all(current);
    }
    if (!isCalledDirectly(cluster, known)) {
      return parts;
    }
    DesiredParts routed = parts.with(route(PartKinds.ROUTE, cluster, null));
    return findPublished(known)
        .filter(_ -> isHidden(known))
        .map(port -> routed.with(route(PartKinds.SECOND_ROUTE, cluster, port)))
        .orElse(routed);
  }

  private static PartSpec route(String key, DevCluster cluster, Params.Published published) {
    return PartSpec.of(key, PartKinds.ROUTE, new Params.Route(port(cluster), published))
        .after(PartKinds.LOAD_BALANCER)
        .lookedUp();
  }

  private static boolean isHidden(Parts known) {
    return known.id(PartKinds.ROUTE).equals(Optional.of(PartKinds.HIDDEN));
  }

  /** Whether the provider has connected to the load balancer, or need not. */
  public static boolean isReached(Parts known) {
    return isHidden(known)
        ? known.ready(PartKinds.SECOND_ROUTE).isPresent()
        : known.part(PartKinds.ROUTE).map(PartState::ready).orElse(true);
  }

  /** The load balancer's port of the engine's host. */
  public static Optional<Params.Published> findPublished(Parts known) {
    return known
        .ready(PartKinds.LOAD_BALANCER)
        .filter(balancer -> !balancer.attribute(PartKinds.PUBLISHED_PORT).isEmpty())
        .map(balancer ->
            new Params.Published(
                balancer.attribute(PartKinds.PUBLISHED_HOST),
                Integer.parseInt(balancer.attribute(PartKinds.PUBLISHED_PORT))));
  }

  /** An endpoint of the user's own leads to the load balancer in a way that the user has made. */
  private static boolean isCalledDirectly(DevCluster cluster, Parts known) {
    var endpoint = cluster.getSpec().controlPlaneEndpoint;
    return endpoint == null
        || endpoint.host == null
        || known
            .part(PartKinds.LOAD_BALANCER)
            .filter(balancer -> endpoint.host.equals(balancer.attribute(PartKinds.ADDRESS)))
            .isPresent();
  }

  private static DesiredParts inEngine(
      DevCluster cluster, Integer serverPort, List<String> servers, boolean published) {
    String name = DockerNames.of(cluster);
    DevClusterSpec.LoadBalancer image =
        Objects.requireNonNullElseGet(
            cluster.getSpec().backend.docker.loadBalancer, DevClusterSpec.LoadBalancer::new);
    return DesiredParts.all(
        List.of(
            PartSpec.of(PartKinds.NETWORK, PartKinds.NETWORK, new Params.Named(name)).watched(),
            PartSpec.of(
                    PartKinds.LOAD_BALANCER,
                    PartKinds.LOAD_BALANCER,
                    new Params.LoadBalancer(
                        name + "-lb",
                        Objects.requireNonNullElse(image.imageRepository, ""),
                        Objects.requireNonNullElse(image.imageTag, ""),
                        port(cluster),
                        Objects.requireNonNullElse(serverPort, InfraContract.DEFAULT_PORT),
                        servers,
                        published))
                .dependsOn(PartKinds.NETWORK)
                .watched()));
  }

  /** The port on which the load balancer listens. */
  public static int port(DevCluster cluster) {
    var endpoint = cluster.getSpec().controlPlaneEndpoint;
    return endpoint == null || endpoint.port == null ? InfraContract.DEFAULT_PORT : endpoint.port;
  }
}
