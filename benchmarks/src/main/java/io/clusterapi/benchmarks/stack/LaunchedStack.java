package io.clusterapi.benchmarks.stack;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.embedded.Ports;
import io.clusterapi.local.Component;
import io.clusterapi.local.LocalSettings;
import io.clusterapi.local.StateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The stack of any checkout, started by that checkout's own {@code ./capi}. So it runs with the
 * programs and JVM options of that build. It has free ports and a temporary folder.
 */
public final class LaunchedStack implements AutoCloseable {
  private final Path checkout;
  private final Path folder;
  private final StateFolder state;
  private final Map<String, String> environment = new HashMap<>();

  /**
   * @param fleet the further clusters for which the heaps need room
   * @param kept a folder whose data is used and stays
   */
  public LaunchedStack(Path checkout, int fleet, Optional<Path> kept) throws IOException {
    if (!Files.isExecutable(checkout.resolve("capi"))) {
      throw new Failure(
          "%s has no script named capi.".formatted(checkout), "Name a checkout of this project.");
    }
    this.checkout = checkout;
    this.folder = Files.createTempDirectory("capi-bench-");
    this.state = new StateFolder(kept.orElse(folder.resolve("state")));
    environment.put(LocalSettings.variable("capi.local.state"), state.root().toString());
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    if (fleet > 0) {
      environment.put(LocalSettings.variable("capi.local.heap"), Integer.toString(192 + fleet));
    }
    // The launcher of release 0.2 would leave the limits on, also for simulated clouds.
    environment.put(LocalSettings.variable("capi.provider.rate-limits"), "false");
    for (Component component : Component.values()) {
      environment.put(
          LocalSettings.variable(component.portSetting()), Integer.toString(Ports.free()));
    }
  }

  /** Builds the programs and their class-data archives, if they are missing. */
  public void build() throws IOException, InterruptedException {
    run("build");
  }

  /** Starts the stack with provider-aws, and returns the seconds until all was ready. */
  public double start() throws IOException, InterruptedException {
    long began = System.nanoTime();
    run("up", "--detach");
    return (System.nanoTime() - began) / 1e9;
  }

  /** Stops the stack. Its data stays. */
  public void stop() throws IOException, InterruptedException {
    run("down");
  }

  /** Returns the started stack. */
  public BenchStack open() {
    return BenchStack.running(checkout, state);
  }

  private void run(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(checkout.resolve("capi").toString()));
    command.addAll(List.of(arguments));
    Path log = folder.resolve("capi.log");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().putAll(environment);
    if (builder.start().waitFor() != 0) {
      throw new Failure(String.join(" ", command) + " failed:", Files.readString(log));
    }
  }

  @Override
  public void close() throws IOException {
    try {
      stop();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return;
    }
    BenchStack.deleteTree(folder);
  }
}
