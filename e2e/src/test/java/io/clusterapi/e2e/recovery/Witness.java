package io.clusterapi.e2e.recovery;

import static io.clusterapi.e2e.recovery.Repository.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.stack.CloudLedger.Entry;
import io.clusterapi.e2e.stack.Invariants;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.local.Component;
import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.JournalEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Judges a recovery by the simulator's ledger, which no disaster touches. */
final class Witness {
  /** The instances that the operator has removed, because they never joined. */
  final Set<String> removed = new HashSet<>();

  private final Stack clouds;
  private final Repository repository;
  private final Set<String> ofOldVersion = new HashSet<>();
  private long struckAt = -1;

  Witness(Stack clouds, Repository repository) {
    this.clouds = clouds;
    this.repository = repository;
    clouds
        .plane()
        .bean(Component.MACHINE, Commits.class)
        .onCommit((entries, _) -> entries.forEach(this::follow));
  }

  private void follow(JournalEntry entry) {
    if (struckAt < 0
        && entry.isResource()
        && entry.resource().object().at("/spec/version").asText().equals(Repository.OLD)) {
      ofOldVersion.add(entry.resource().name());
    }
  }

  void noteFault() {
    struckAt = history().stream().mapToLong(Entry::tick).max().orElse(0);
  }

  List<Entry> history() {
    return clouds.ledger().history(NAME);
  }

  List<Entry> instances() {
    return clouds.ledger().live(NAME).stream().filter(Entry::isInstance).toList();
  }

  /**
   * @param machines those of the management plane that has recovered
   * @param report its last report of the held clusters
   */
  void judge(List<ObjectNode> machines, String report) throws IOException {
    List<Entry> history = history().stream().filter(one -> !removed.contains(one.id())).toList();
    assertThat(Files.readAllLines(clouds.local().logFile(Component.SIMULATOR)))
        .filteredOn(line -> line.contains("kubeadm init runs on"))
        .as("runs of kubeadm init")
        .hasSizeLessThanOrEqualTo(1);
    Invariants.oneInstancePerMachine(history);
    if (!repository.deleted) {
      Invariants.etcdAlwaysHadItsQuorum(history);
      checkDeletions(history);
    }
    String providerIds =
        machines.stream().map(one -> one.at("/spec/providerID").asText()).toList().toString();
    assertThat(instances())
        .filteredOn(one -> !providerIds.contains(one.id()) && !report.contains(one.id()))
        .filteredOn(one -> report.isEmpty() || !hasMachineNamedLike(one, machines))
        .as("instances without a Machine that no report names")
        .isEmpty();
    if (repository.deleted && report.isEmpty()) {
      assertThat(clouds.ledger().live(NAME)).as("remains in the cloud").isEmpty();
    }
  }

  /** A held Machine that had requested its instance has yet to find it. */
  private static boolean hasMachineNamedLike(Entry instance, List<ObjectNode> machines) {
    return machines.stream()
        .filter(one -> one.at("/spec/providerID").asText().isEmpty())
        .anyMatch(one -> one.at("/metadata/name").asText().equals(instance.name()));
  }

  /**
   * An instance may go only while its group has too many. In a rotation that is any instance, in an
   * upgrade an outdated one, and otherwise one of the surplus that the fault has found.
   */
  private void checkDeletions(List<Entry> history) {
    Map<String, Integer> running = new HashMap<>();
    Map<String, Integer> surplus = new HashMap<>();
    for (Entry entry : history) {
      if (!entry.isInstance() || !(entry.isCreate() || entry.isDelete())) {
        continue;
      }
      int wanted =
          entry.role().equals("control-plane") ? repository.controlPlane : repository.workers;
      int left = running.merge(entry.role(), entry.isCreate() ? 1 : -1, Integer::sum);
      if (entry.tick() <= struckAt) {
        surplus.put(entry.role(), left - wanted);
      } else if (entry.isDelete()) {
        boolean unwanted =
            repository.rotates
                || (repository.version.equals(Repository.OLD)
                    ? surplus.merge(entry.role(), -1, Integer::sum) >= 0
                    : ofOldVersion.contains(entry.name()));
        assertThat(unwanted && left >= wanted)
            .as(
                "the wanted Machine %s was deleted at %s, which left %d of %d",
                entry.name(), entry.time(), left, wanted)
            .isTrue();
      }
    }
  }
}
