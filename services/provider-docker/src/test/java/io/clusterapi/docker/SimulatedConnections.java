package io.clusterapi.docker;

import io.clusterapi.docker.cloud.Connections;
import io.clusterapi.docker.engine.Engine;
import io.quarkus.test.Mock;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** Stands in for the network, since nothing listens at the addresses of simulated containers. */
@Mock
@Singleton
class SimulatedConnections implements Connections {
  /** The addresses of containers that were tried. */
  final List<String> tried = new CopyOnWriteArrayList<>();

  volatile boolean hidden;
  volatile boolean firewall;

  /** The engine whose published ports answer; null if none does. */
  volatile Engine engine;

  @Override
  public Uni<Optional<String>> tryOut(String address, int port) {
    if (address.equals(Engine.LOOPBACK)) {
      return isPublished(port)
          .map(answers -> answers ? Optional.<String>empty() : Optional.of("Connection refused"));
    }
    tried.add(address + ":" + port);
    return Uni.createFrom().item(hidden ? Optional.of("Connect timed out") : Optional.empty());
  }

  private Uni<Boolean> isPublished(int port) {
    return engine == null || firewall
        ? Uni.createFrom().item(false)
        : engine
            .listContainers("io.clusterapi.role")
            .map(all ->
                all.stream()
                    .anyMatch(one -> one.findValuesAsText("PublicPort").contains("" + port)));
  }
}
