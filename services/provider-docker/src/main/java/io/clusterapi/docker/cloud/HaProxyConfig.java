package io.clusterapi.docker.cloud;

import io.clusterapi.docker.planning.Params;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The configuration of a load balancer, for HAProxy 2.2 and newer.
 *
 * @param text the file's content
 * @param marker a socket file that HAProxy creates when it loads this text
 */
record HaProxyConfig(String text, String marker) {
  private static final String FOLDER = "/usr/local/etc/haproxy/";
  static final String PATH = FOLDER + "haproxy.cfg";

  /** The pace of keepalives, as sysctls of the container. HAProxy 2.2 has no keywords for it. */
  static final Map<String, String> KEEPALIVES =
      Map.of(
          "net.ipv4.tcp_keepalive_time", "2",
          "net.ipv4.tcp_keepalive_intvl", "1",
          "net.ipv4.tcp_keepalive_probes", "3");

  // A server leaves after three failed checks, so within seconds. If all fail their checks, as on
  // a busy host, they get the connections anyway. Keepalives end the connections to a dead machine,
  // also in the old process that keeps them after a reload and checks nothing.
  private static final String TEMPLATE =
      """
      global
        maxconn 1000
        stats socket %s mode 600 level user

      defaults
        mode tcp
        timeout connect 2s
        timeout check 2s
        timeout client 1h
        timeout server 1h
        retries 3
        option redispatch 1
        option srvtcpka
        default-server tcp-ut 5s

      frontend control-plane
        bind *:%d
        use_backend all if { nbsrv(ready) eq 0 }
        default_backend ready

      backend ready
        option httpchk GET /readyz
      %s
      backend all
      %s\
      """;

  /**
   * @param serial differs for each configuration of one container
   */
  static HaProxyConfig of(Params.LoadBalancer balancer, int serial) {
    String marker = FOLDER + "loaded-" + serial;
    return new HaProxyConfig(
        TEMPLATE.formatted(
            marker,
            balancer.port(),
            servers(balancer, " check check-ssl verify none inter 1s fall 3 rise 1"),
            servers(balancer, "")),
        marker);
  }

  private static String servers(Params.LoadBalancer balancer, String options) {
    return balancer.servers().stream()
        .map(address ->
            "  server " + address + " " + address + ":" + balancer.serverPort() + options + "\n")
        .collect(Collectors.joining());
  }
}
