package io.clusterapi.e2e.stack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.embedded.StartException;
import io.clusterapi.local.Component;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.check.CheckRequest;
import io.clusterapi.simulation.agent.Agent;
import io.clusterapi.simulator.cloud.LedgerEntry;
import io.clusterapi.simulator.cloud.PreviewComparison;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the ledger records as destroyed by a simulated deletion equals its preview. {@link
 * TestCluster#delete} takes the preview, and {@link TestCluster#awaitGone} compares.
 */
final class PreviewInvariant {
  private static final String REQUEST =
      """
      {"cluster":"%1$s","changes":[{"action":"delete","apiVersion":"%2$s","kind":"Cluster","name":"%1$s"}]}
      """;

  /** Every preview on vSphere is incomplete, for volumes that the ledger does not have. */
  private static final String VOLUMES_OF_VSPHERE = "vSphere CSI driver";

  private static final Pattern OTHER_GAPS =
      Pattern.compile("not be listed|not all be listed|were not listed|has not finished");

  private final Stack stack;
  private final String cluster;
  private final PreviewComparison comparison;
  private final boolean alone;

  private PreviewInvariant(
      Stack stack, String cluster, PreviewComparison comparison, boolean alone) {
    this.stack = stack;
    this.cluster = cluster;
    this.comparison = comparison;
    this.alone = alone;
  }

  /** Empty on real processes, during an outage, and if the preview says that it is incomplete. */
  static Optional<PreviewInvariant> take(Stack stack, String namespace, String name) {
    if (!Agent.isInstalled() || !isRunning(stack)) {
      return Optional.empty();
    }
    try {
      List<LedgerEntry> before = new ArrayList<>(stack.ledger().liveEntries());
      boolean alone = stack.api().list(TestCluster.CORE, "Cluster", "").items().size() == 1;
      JsonNode plan =
          stack
              .api()
              .post(
                  "/apis/%s/namespaces/%s/plans".formatted(CheckRequest.API_VERSION, namespace),
                  (ObjectNode) Mapper.json().readTree(REQUEST.formatted(name, TestCluster.CORE)),
                  "plan the deletion");
      before.retainAll(Set.copyOf(stack.ledger().liveEntries()));
      String notes = plan.path("notes").toString();
      boolean complete =
          plan.path("complete").asBoolean()
              || (notes.contains(VOLUMES_OF_VSPHERE) && !OTHER_GAPS.matcher(notes).find());
      System.out.printf(
          "The preview of %s lists %d resources. Complete: %b%n",
          name, plan.at("/destroys/cloud").size(), complete);
      return Optional.of(
              new PreviewComparison(before, plan.at("/destroys/cloud").findValuesAsText("id")))
          .filter(_ -> complete && plan.has("destroys"))
          .map(
              comparison -> new PreviewInvariant(stack, namespace + "/" + name, comparison, alone));
    } catch (Failure | StartException | JsonProcessingException _) {
      return Optional.empty();
    }
  }

  private static boolean isRunning(Stack stack) {
    return stack.local().options().components().stream()
        .allMatch(one -> one == Component.SIMULATOR || stack.local().isAlive(one));
  }

  /** Beside other clusters, whose resources may go at the same time, only its owners' count. */
  void check() {
    List<LedgerEntry> after = stack.ledger().liveEntries();
    Set<String> owners =
        comparison.announced().stream()
            .flatMap(PreviewInvariant::owners)
            .collect(Collectors.toSet());
    assertThat(comparison.destroyedUnannounced(after))
        .filteredOn(entry -> alone || owners(entry).anyMatch(owners::contains))
        .as("destroyed with Cluster %s, but not in its preview", cluster)
        .isEmpty();
    assertThat(comparison.announcedButLeft(after))
        .as("in the preview of Cluster %s, but left", cluster)
        .isEmpty();
  }

  /** Azure's availability sets have a word instead of a UID. */
  private static Stream<String> owners(LedgerEntry entry) {
    return entry.tags().entrySet().stream()
        .filter(tag -> tag.getKey().endsWith("owner-uid") && tag.getValue().contains("-"))
        .map(Map.Entry::getValue);
  }
}
