package io.clusterapi.provider.check.planning;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.ProviderPolicy;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.Parts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The questions of one provider's check. Pure. */
public interface CheckRules {
  /** The feature of a provider's policy with the rights that only a check needs. */
  String FEATURE = "check";

  /** The rights that the cluster's objects need, of the features that pass a test. */
  interface NeededRights extends Function<Predicate<String>, List<ProviderPolicy.Right>> {}

  /** Comes first. No other question is asked unless it passes. */
  Probe<?> credentials(Site cluster);

  /**
   * The probes of rights that do not depend on the parts.
   *
   * @param stored the cluster's parts so far
   */
  default List<Probe<?>> rights(
      Site cluster, Parts stored, NeededRights needed, ClusterSnapshot snapshot) {
    return List.of();
  }

  /** Empty for a looked-up part that the check takes for granted. */
  default Optional<Lookup> lookup(PartSpec spec, Site site) {
    return Optional.empty();
  }

  /** Why a part that was found is not ready. */
  default String problem(PartOutcome outcome) {
    return outcome.id() + " is not ready";
  }

  /** The state that a part would reach, as far as the planning of further parts reads it. */
  default PartOutcome assume(PartSpec spec) {
    return PartOutcome.ready(Sketch.ASSUMED + spec.key(), Map.of());
  }

  /** The failure domains over which the control plane spreads. */
  List<String> controlPlaneDomains(Sketch cluster, ClusterSnapshot snapshot);

  /** All failure domains that a machine may name; empty if the cluster sets no limit. */
  default Optional<List<String>> allowedDomains(Sketch cluster) {
    return Optional.empty();
  }

  List<Probe<?>> probes(Sketch cluster, List<Sketch> machines, NeededRights needed);

  /** The probes of the rights that the cluster's charts need. */
  default List<Probe<?>> addonRights(
      List<Sketch> machines, List<ProviderPolicy.Right> needed, List<ObjectNode> objects) {
    return List.of();
  }
}
