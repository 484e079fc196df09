package io.clusterapi.provider.contract;

import io.clusterapi.provider.limit.RateLimiter;
import io.clusterapi.simulator.Simulator;
import io.clusterapi.simulator.SimulatorSettings;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.smallrye.mutiny.Uni;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A simulator in this process, for several consecutive runs. */
public final class SimulatedCloud implements AutoCloseable {
  private final ProviderFixture fixture;
  private final Path folder;
  private final Simulator simulator;
  private final List<LedgerEntry> furniture;
  private final Set<String> withheld = new HashSet<>();
  private final PretendSecrets secrets = new PretendSecrets();
  private final PretendCredentials credentials;
  private final ImpatientScheduler scheduler = new ImpatientScheduler();
  private final ExecutorService blocking =
      Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "blocking");
        thread.setDaemon(true);
        return thread;
      });

  // Mutiny registers its context manager on first use, and fails if two threads do that at once.
  static {
    Uni.createFrom().completionStage(CompletableFuture.completedFuture(1)).await().indefinitely();
  }

  public SimulatedCloud(ProviderFixture fixture) {
    this.fixture = fixture;
    this.credentials = fixture.knownCredentials();
    try {
      this.folder = Files.createTempDirectory("capi-contract");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    this.simulator =
        Simulator.start(fixture.simulator(SimulatorSettings.in(folder)), fixture.kubernetes());
    fixture.furnish(simulator);
    this.furniture = simulator.ledger().live();
  }

  /** Whether the cloud has the resources that it began with, and no others. */
  boolean isAsNew() {
    return simulator.ledger().live().equals(furniture);
  }

  public Simulator simulator() {
    return simulator;
  }

  /** Takes a right out of the provider's policy, for the runs that begin afterwards. */
  public void withhold(String right) {
    withheld.add(right);
  }

  Set<String> withheld() {
    return Set.copyOf(withheld);
  }

  /** The surroundings of a new run. */
  Surroundings surroundings(Clock clock) {
    simulator.faults().replace(List.of());
    credentials.begin(clock);
    Surroundings around =
        new Surroundings(
            simulator,
            new RateLimiter(scheduler, scheduler.clock(clock)),
            secrets,
            credentials,
            blocking,
            clock,
            new Judge(fixture, simulator.ledger()));
    fixture.credentials(around, true);
    return around;
  }

  @Override
  public void close() {
    simulator.close();
    scheduler.shutdownNow();
    blocking.shutdownNow();
    try {
      Files.walkFileTree(
          folder,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                throws IOException {
              Files.deleteIfExists(file);
              return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path visited, IOException failure)
                throws IOException {
              Files.deleteIfExists(visited);
              return FileVisitResult.CONTINUE;
            }
          });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
