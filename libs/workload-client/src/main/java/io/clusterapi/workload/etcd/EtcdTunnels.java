package io.clusterapi.workload.etcd;

import io.clusterapi.workload.api.WorkloadException;
import java.util.Optional;
import java.util.function.Function;

/** Opens tunnels to the static Pods of a control plane. */
public interface EtcdTunnels {
  /** Opens a TCP port on 127.0.0.1 that leads to the Pod on that Node. */
  Tunnel open(String nodeName);

  /**
   * Opens a tunnel, and gives it to a task that closes it. If the API server refuses the tunnel's
   * protocol, the task runs again on the {@link Tunnel#fallback}.
   */
  default <T> T use(String nodeName, Function<Tunnel, T> task) {
    Tunnel tunnel = open(nodeName);
    try {
      return task.apply(tunnel);
    } catch (WorkloadException failure) {
      try {
        return task.apply(tunnel.fallback().orElseThrow(() -> failure));
      } catch (WorkloadException _) {
        throw failure;
      }
    }
  }

  interface Tunnel extends AutoCloseable {
    int localPort();

    /** The name for TLS. kubeadm's serving certificates name localhost, but not the tunnel. */
    default String serverName() {
      return "localhost";
    }

    /** Opens a tunnel of an older protocol, if the API server has refused this one. */
    default Optional<Tunnel> fallback() {
      return Optional.empty();
    }

    /** The error that broke the tunnel, if any. */
    Optional<Throwable> failure();

    @Override
    void close();
  }
}
