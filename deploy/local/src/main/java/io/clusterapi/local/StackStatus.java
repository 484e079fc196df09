package io.clusterapi.local;

import io.clusterapi.embedded.Ports;
import io.clusterapi.embedded.ProcessRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Finds the states of a state folder's components, started by any launcher. */
public final class StackStatus {
  private StackStatus() {}

  /** Checks each component: its recorded process, and whether it reports that it is ready. */
  public static List<ComponentStatus> of(StateFolder state) {
    StackRecords records = new StackRecords(state);
    ManagementPki pki = new ManagementPki(state);
    return Component.values().stream()
        .map(component -> one(component, records.read(component), pki))
        .toList();
  }

  /** Whether a running component takes requests. */
  public static boolean isReady(Component component, int port, ManagementPki pki) {
    return Health.of(component, port, pki).getAsBoolean();
  }

  /** Why a running service is not healthy; empty if it is. */
  public static List<String> troubles(Component service, int port, ManagementPki pki) {
    Optional<Path> token =
        Optional.of(pki.state().internalToken())
            .filter(file -> service.role() == Component.Role.SERVICE && Files.isReadable(file));
    return Health.of(service, port, pki).troubles(token);
  }

  private static ComponentStatus one(
      Component component, Optional<ProcessRecord> record, ManagementPki pki) {
    if (record.isEmpty()) {
      return new ComponentStatus(
          component, ComponentStatus.Condition.STOPPED, record, OptionalLong.empty(), List.of());
    }
    if (record.get().running().isEmpty()) {
      return new ComponentStatus(
          component, ComponentStatus.Condition.ENDED, record, OptionalLong.empty(), List.of());
    }
    boolean ready =
        component.role() == Component.Role.BASE
            ? !Ports.isFree(record.get().port())
            : isReady(component, record.get().port(), pki);
    List<String> troubles =
        ready && (component == Component.SIMULATOR || Component.services().contains(component))
            ? troubles(component, record.get().port(), pki)
            : List.of();
    ComponentStatus.Condition ifReady =
        troubles.isEmpty()
            ? ComponentStatus.Condition.READY
            : ComponentStatus.Condition.NOT_HEALTHY;
    return new ComponentStatus(
        component,
        ready ? ifReady : ComponentStatus.Condition.NOT_READY,
        record,
        memoryBytes(record.get().identity().pid()),
        troubles);
  }

  // PostgreSQL has a process for each connection.
  private static OptionalLong memoryBytes(long pid) {
    OptionalLong own = memoryBytesOfOne(pid);
    if (own.isEmpty()) {
      return own;
    }
    long children =
        ProcessHandle.of(pid).stream()
            .flatMap(ProcessHandle::descendants)
            .mapToLong(child -> memoryBytesOfOne(child.pid()).orElse(0))
            .sum();
    return OptionalLong.of(own.getAsLong() + children);
  }

  // The proportional size counts a page shared by five processes as a fifth. The resident size
  // would count PostgreSQL's buffers of 64 MB once for each connection.
  private static OptionalLong memoryBytesOfOne(long pid) {
    try {
      return Files.readAllLines(Path.of("/proc", Long.toString(pid), "smaps_rollup")).stream()
          .filter(line -> line.startsWith("Pss:"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024)
          .findFirst();
    } catch (IOException _) {
      return OptionalLong.empty();
    }
  }
}
