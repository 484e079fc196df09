package io.clusterapi.simulator.workload.kubelet;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.workload.api.ServiceBackends;
import io.clusterapi.simulator.workload.store.ObjectStore;
import io.clusterapi.simulator.workload.store.StoredObject;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * What kube-proxy is to a real cluster: the address of a Service leads to one of its ready Pods.
 * While none is ready, connections are refused. Only the Pods' thread uses it.
 */
final class ServiceForwarders {
  private static final Logger LOG = Logger.getLogger(ServiceForwarders.class.getName());

  private final Vertx vertx;
  private final ObjectStore store;
  private final ServiceBackends backends;
  private final NetClient client;
  private final Map<SocketAddress, Forwarder> open = new HashMap<>();

  ServiceForwarders(Vertx vertx, ObjectStore store) {
    this.vertx = vertx;
    this.store = store;
    this.backends = new ServiceBackends(store);
    this.client = vertx.createNetClient();
  }

  private final class Forwarder {
    private final NetServer server = vertx.createNetServer();
    private final AtomicInteger next = new AtomicInteger();
    private volatile List<SocketAddress> targets = List.of();

    void open(SocketAddress own) {
      server
          .connectHandler(this::forward)
          .listen(own)
          .onFailure(failed ->
              LOG.log(
                  Level.WARNING,
                  "Pods cannot reach the Service at {0}: {1}. Ports below 1024 need a simulator that runs as root.",
                  new Object[] {own, failed.getMessage()}));
    }

    private void forward(NetSocket from) {
      from.pause();
      List<SocketAddress> now = targets;
      if (now.isEmpty()) {
        from.close();
        return;
      }
      client
          .connect(now.get(Math.floorMod(next.getAndIncrement(), now.size())))
          .onSuccess(to -> {
            from.pipeTo(to);
            to.pipeTo(from);
          })
          .onFailure(_ -> from.close());
    }
  }

  /** Opens, changes and closes forwarders as the Services and their endpoints are now. */
  void refresh() {
    Map<SocketAddress, List<SocketAddress>> wanted = new HashMap<>();
    for (StoredObject stored : store.list("", "services", null)) {
      JsonNode service = stored.node();
      String address = service.at("/spec/clusterIP").asText();
      if (address.startsWith("127.")) {
        for (JsonNode port : service.at("/spec/ports")) {
          int number = port.path("port").asInt();
          List<SocketAddress> ready = backends.ready(service, number);
          if (port.path("protocol").asText("TCP").equals("TCP") && !ready.isEmpty()) {
            wanted.put(SocketAddress.inetSocketAddress(number, address), ready);
          }
        }
      }
    }
    open.entrySet()
        .removeIf(entry -> {
          boolean ends = !wanted.containsKey(entry.getKey());
          if (ends) {
            entry.getValue().server.close();
          }
          return ends;
        });
    wanted.forEach((own, targets) -> {
      Forwarder forwarder = open.get(own);
      if (forwarder == null) {
        forwarder = new Forwarder();
        forwarder.targets = targets;
        forwarder.open(own);
        open.put(own, forwarder);
      }
      forwarder.targets = targets;
    });
  }

  void close() {
    open.values().forEach(forwarder -> forwarder.server.close());
    open.clear();
    client.close();
  }
}
