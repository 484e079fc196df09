package io.clusterapi.e2e.stack;

import io.clusterapi.simulation.Simulation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.ThrowingSupplier;
import org.opentest4j.TestAbortedException;

/**
 * A simulation with a folder. A failure tells its seed and its last steps, and keeps the folder.
 */
public final class SimulatedRun implements AutoCloseable {
  private final Simulation simulation;
  private final long seed;
  private final Path folder;
  private boolean failed;

  public SimulatedRun(String name, long seed) {
    this.seed = seed;
    this.folder = Path.of("target", "simulations", name + "-" + seed).toAbsolutePath();
    delete(folder);
    this.simulation = new Simulation(seed);
  }

  public Path folder() {
    return folder;
  }

  /** Runs the work as a thread of the simulation. */
  public <T> T inside(ThrowingSupplier<T> work) throws Throwable {
    simulation.enter();
    try {
      T result = work.get();
      DeclaredStateInvariant.ofSimulation().forEach(DeclaredStateInvariant::checkAll);
      ProtectionInvariant.checkAll();
      return result;
    } catch (TestAbortedException skipped) {
      throw skipped;
    } catch (Throwable failure) {
      failed = true;
      System.out.printf(
          "The last steps, in virtual time:%n%s%n",
          String.join("\n", simulation.account().lines()));
      failure.addSuppressed(
          new AssertionError(
              "Repeat it with -Dcapi.e2e.seed=%d. The logs are in %s".formatted(seed, folder)));
      throw failure;
    } finally {
      simulation.leave();
    }
  }

  @Override
  public void close() {
    simulation.enter();
    simulation.close();
    if (!failed) {
      delete(folder);
    }
  }

  private static void delete(Path folder) {
    if (!Files.exists(folder)) {
      return;
    }
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
