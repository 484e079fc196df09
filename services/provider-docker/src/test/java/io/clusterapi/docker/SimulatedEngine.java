package io.clusterapi.docker;

import io.clusterapi.provider.contract.SimulatedSurroundings;
import io.clusterapi.simulator.Simulator;
import java.util.Map;

/** The container engine for the service under test. */
public final class SimulatedEngine extends SimulatedSurroundings {
  @Override
  protected Map<String, String> settings(Simulator simulator) {
    return Map.of("capi.docker.host", DockerFixture.host(simulator), "capi.docker.pull", "false");
  }
}
