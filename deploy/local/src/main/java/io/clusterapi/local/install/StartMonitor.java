package io.clusterapi.local.install;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.embedded.Ports;
import io.clusterapi.local.Component;
import io.clusterapi.local.ComponentStatus;
import io.clusterapi.local.ManagementPki;
import io.clusterapi.local.Options;
import io.clusterapi.local.StackStatus;
import io.clusterapi.local.log.LogEntry;
import io.clusterapi.local.log.LogFilter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Waits for the units after their start. */
public record StartMonitor(Installation installation, Consumer<String> out) {
  private static final int FAILED_STARTS = 3;
  // As for a busy process of capi up.
  private static final int PATIENCE = 10;

  /**
   * Returns when all components take requests.
   *
   * @throws Failure with the log of a component that keeps exiting, or does not become ready
   */
  public void awaitReady(Options options) {
    Systemd systemd = installation.systemd();
    Instant start = Instant.now();
    Map<Component, Integer> restartsBefore = new TreeMap<>();
    options.components().forEach(each -> restartsBefore.put(each, systemd.restarts(each)));
    Set<Component> waiting = new TreeSet<>(options.components());
    while (true) {
      Duration waited = Duration.between(start, Instant.now());
      for (Component component : List.copyOf(waiting)) {
        if (isReady(component, options)) {
          waiting.remove(component);
          out.accept("  %-17s ready after %d s".formatted(component.id(), waited.toSeconds()));
        } else if (systemd.restarts(component) - restartsBefore.get(component) >= FAILED_STARTS) {
          throw failure(component, "exits each time it starts");
        } else if (waited.compareTo(options.startWithin().multipliedBy(PATIENCE)) > 0) {
          throw failure(component, "is not ready after %d s".formatted(waited.toSeconds()));
        }
      }
      if (waiting.isEmpty()) {
        return;
      }
      pause();
    }
  }

  /** Waits until all components are healthy, and returns the troubles that remain. */
  public List<String> awaitHealthy(Options options) {
    Instant deadline = Instant.now().plus(options.startWithin());
    while (true) {
      List<String> troubles =
          StackStatus.of(options.state()).stream()
              .filter(ComponentStatus::isTrouble)
              .map(each ->
                  "%s: %s. %s"
                      .formatted(
                          each.component(),
                          each.condition().words(),
                          String.join(" ", each.troubles()))
                      .strip())
              .toList();
      if (troubles.isEmpty() || Instant.now().isAfter(deadline)) {
        return troubles;
      }
      pause();
    }
  }

  private static boolean isReady(Component component, Options options) {
    int port = options.ports().get(component);
    // A trial bind could take the port from the starting process.
    return Ports.holder(port).isPresent()
        && (component.role() == Component.Role.BASE
            || StackStatus.isReady(component, port, new ManagementPki(options.state())));
  }

  private Failure failure(Component component, String what) {
    List<String> log =
        new LogFilter(LogEntry.Level.INFO, false)
            .last(installation.systemd().log(component, 300), 15);
    return new Failure(
        "%s %s. Its log ends with:\n%s".formatted(component.id(), what, String.join("\n", log)),
        "See the whole log: journalctl -u " + Systemd.unit(component));
  }

  private static void pause() {
    try {
      Thread.sleep(1000);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new Failure("The wait was interrupted.", "Check the components: sudo capi status");
    }
  }
}
