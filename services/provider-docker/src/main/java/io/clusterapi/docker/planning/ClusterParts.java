package io.clusterapi.docker.planning;

import io.clusterapi.model.infrastructure.docker.DevCluster;
import io.clusterapi.model.infrastructure.docker.DevClusterSpec;
import io.clusterapi.provider.lifecycle.InfraContract;
import io.clusterapi.provider.part.DesiredParts;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.Parts;
import java.util.List;
import java.util.Objects;

/** The parts of a cluster: a network, and a load balancer before its API servers. */
public final class ClusterParts {
  private ClusterParts() {}

  /**
   * @param serverPort the port of the API servers; null for the usual one
   * @param servers addresses of the control-plane machines, sorted
   */
  public static DesiredParts desired(
      DevCluster cluster, Integer serverPort, List<String> servers, Parts known) {
    DesiredParts parts = inEngine(cluster, serverPort, servers);
    return isCalledDirectly(cluster, known)
        ? parts.with(
            PartSpec.of(PartKinds.ROUTE, PartKinds.ROUTE, new Params.Route(port(cluster)))
                .after(PartKinds.LOAD_BALANCER)
                .lookedUp())
        : parts;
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
      DevCluster cluster, Integer serverPort, List<String> servers) {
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
                        servers))
                .dependsOn(PartKinds.NETWORK)
                .watched()));
  }

  /** The port on which the load balancer listens. */
  public static int port(DevCluster cluster) {
    var endpoint = cluster.getSpec().controlPlaneEndpoint;
    return endpoint == null || endpoint.port == null ? InfraContract.DEFAULT_PORT : endpoint.port;
  }
}
