package io.clusterapi.workload.etcd;

import java.util.Optional;

/** Opens tunnels to the static Pods of a control plane. */
public interface EtcdTunnels {
  /** Opens a TCP port on 127.0.0.1 that leads to the Pod on that Node. */
  Tunnel open(String nodeName);

  interface Tunnel extends AutoCloseable {
    int localPort();

    /** The error that broke the tunnel, if any. */
    Optional<Throwable> failure();

    @Override
    void close();
  }
}
