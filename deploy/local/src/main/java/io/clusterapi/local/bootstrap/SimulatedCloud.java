package io.clusterapi.local.bootstrap;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalStack;
import io.clusterapi.local.Options;
import io.clusterapi.local.SimulatedImages;
import io.clusterapi.local.StackListener;
import io.clusterapi.local.StackRecords;
import java.nio.file.Files;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The simulator of the user's stack. It is the cloud, so it outlives the temporary plane. */
final class SimulatedCloud {
  private static final Set<Component> SIMULATOR = Set.of(Component.SIMULATOR);

  private SimulatedCloud() {}

  /**
   * Makes sure that the simulator runs, with Pods as processes. Returns the options with its port.
   */
  static Options ensure(Options asked) {
    StackRecords records = new StackRecords(asked.state());
    if (!records.running().isEmpty()
        && !records.recorded().contains(Component.SIMULATOR)
        && Files.notExists(asked.state().data(Component.SIMULATOR))) {
      throw new Failure(
          "The local management plane is running with real clouds, but this bootstrap uses simulated clouds.",
          "Add --cloud real, or stop the local management plane first: ./capi down");
    }
    Map<Component, Integer> ports = new TreeMap<>(asked.ports());
    records.running().forEach((component, process) -> ports.put(component, process.port()));
    Options options = asked.withPorts(ports).withEndsWithThisJvm(false);
    if (Files.notExists(options.state().simulatedImages())) {
      // It reads the file when it starts, and keeps its machines over a restart.
      records.stop(SIMULATOR, StackListener.NONE);
      SimulatedImages.write(options);
    }
    if (!records.running().containsKey(Component.SIMULATOR)) {
      LocalStack.startOnly(SIMULATOR, options, StackListener.NONE);
    }
    return options;
  }
}
