package io.clusterapi.aws.planning;

import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSLoadBalancerSpec;

/** The types of load balancers in front of the API servers. */
public final class LoadBalancerType {
  public static final String NETWORK = "nlb";
  public static final String CLASSIC = "classic";

  private LoadBalancerType() {}

  /** The declared type, else upstream's default: classic. */
  public static String of(AWSCluster cluster) {
    String type = declared(cluster).loadBalancerType;
    return type == null ? CLASSIC : type;
  }

  /** The declared load balancer; one without values when none is declared. */
  public static AWSLoadBalancerSpec declared(AWSCluster cluster) {
    AWSLoadBalancerSpec balancer = cluster.getSpec().controlPlaneLoadBalancer;
    return balancer == null ? new AWSLoadBalancerSpec() : balancer;
  }

  /** The port at which the load balancer takes calls: the endpoint's, else the API servers'. */
  public static int port(AWSCluster cluster, int apiPort) {
    var endpoint = cluster.getSpec().controlPlaneEndpoint;
    return endpoint == null || endpoint.port == null || endpoint.port == 0
        ? apiPort
        : endpoint.port;
  }

  public static boolean internal(AWSCluster cluster) {
    return "internal".equals(declared(cluster).scheme);
  }
}
