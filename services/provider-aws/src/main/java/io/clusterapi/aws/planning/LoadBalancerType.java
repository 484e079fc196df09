package io.clusterapi.aws.planning;

import io.clusterapi.model.infrastructure.aws.AWSCluster;
import io.clusterapi.model.infrastructure.aws.AWSLoadBalancerSpec;
import io.clusterapi.model.infrastructure.aws.AWSLoadBalancerSpec.AdditionalListener;
import java.util.List;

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

  /** The declared ports beside the API's. */
  static List<AdditionalListener> listeners(AWSCluster cluster) {
    List<AdditionalListener> listeners = declared(cluster).additionalListeners;
    return listeners == null ? List.of() : listeners;
  }

  /** The port of a listener's health check. */
  static long checkedPort(AdditionalListener listener) {
    String port = listener.healthCheck == null ? null : listener.healthCheck.port;
    return port == null || !port.matches("[0-9]{1,5}") ? listener.port : Long.parseLong(port);
  }

  public static boolean internal(AWSCluster cluster) {
    return "internal".equals(declared(cluster).scheme);
  }
}
