package io.clusterapi.workload.etcd;

import io.clusterapi.workload.api.ApiConnection;
import io.clusterapi.workload.node.Component;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.fabric8.kubernetes.client.http.WebSocketHandshakeException;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Optional;
import java.util.stream.Stream;

/** Tunnels through the API server: port-forwards to the static Pods of one component. */
public final class PodTunnels implements EtcdTunnels {
  private final ApiConnection connection;
  private final Component component;
  private final int port;

  public PodTunnels(ApiConnection connection, Component component, int port) {
    this.connection = connection;
    this.component = component;
    this.port = port;
  }

  @Override
  public Tunnel open(String nodeName) {
    String pod = component.podName(nodeName);
    // Without the loopback address, fabric8 would listen on every interface.
    LocalPortForward forward =
        connection.call(
            "port-forward to pod kube-system/" + pod,
            () ->
                connection
                    .client()
                    .pods()
                    .inNamespace("kube-system")
                    .withName(pod)
                    .portForward(port, InetAddress.getLoopbackAddress(), 0));
    return new Tunnel() {
      @Override
      public int localPort() {
        return forward.getLocalPort();
      }

      @Override
      public Optional<Throwable> failure() {
        return Stream.concat(
                forward.getServerThrowables().stream(), forward.getClientThrowables().stream())
            .findFirst();
      }

      @Override
      public Optional<Tunnel> fallback() {
        return failure()
            .filter(WebSocketHandshakeException.class::isInstance)
            .map(_ -> new SpdyTunnel(connection, pod, port));
      }

      @Override
      public void close() {
        try {
          forward.close();
        } catch (IOException _) {
          // Nothing is left to release: the listening socket is gone either way.
        }
      }
    };
  }
}
