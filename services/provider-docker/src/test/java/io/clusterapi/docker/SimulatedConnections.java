package io.clusterapi.docker;

import io.clusterapi.docker.cloud.Connections;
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
  final List<String> tried = new CopyOnWriteArrayList<>();
  volatile boolean hidden;

  @Override
  public Uni<Optional<String>> tryOut(String address, int port) {
    tried.add(address + ":" + port);
    return Uni.createFrom().item(hidden ? Optional.of("Connect timed out") : Optional.empty());
  }
}
