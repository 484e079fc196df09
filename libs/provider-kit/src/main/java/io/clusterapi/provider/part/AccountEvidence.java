package io.clusterapi.provider.part;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What the store says about the cloud account of those objects of a cluster that share their
 * credentials.
 *
 * @param owners the parts of these objects
 * @param kinds the kinds of parts that prove an account, the most reliable group first
 */
public record AccountEvidence(Map<PartOwner, Parts> owners, List<List<String>> kinds) {
  /** The recorded accounts. The records of owners with resources override the others. */
  public List<String> recorded() {
    List<String> ofResources =
        names(
            owners.values().stream()
                .filter(parts -> parts.parts().values().stream().anyMatch(this::isWitness)));
    return ofResources.isEmpty() ? names(owners.values().stream()) : ofResources;
  }

  private static List<String> names(Stream<Parts> some) {
    return some.map(parts -> parts.accountRecord().name())
        .filter(Objects::nonNull)
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * Whether work in another account could lose a resource. Until then, a user may still correct the
   * account of a new cluster.
   */
  public boolean hasResources() {
    boolean recorded = !recorded().isEmpty();
    return owners.values().stream()
        .flatMap(parts -> parts.parts().values().stream())
        .anyMatch(part ->
            (isWitness(part) && part.phase() != PartPhase.TERMINATING)
                || (recorded && isUnfinished(part)));
  }

  /** A deletion that the cloud has not accepted, or a creation that may have taken effect. */
  private boolean isUnfinished(PartState part) {
    return part.id() != null
        ? part.phase() == PartPhase.DELETING
        : proves(part)
            && (PartGraph.OUTCOME_UNKNOWN.equals(part.reason())
                || AccountRecord.MISMATCH.equals(part.reason()));
  }

  /** The resources to search for, by kind. An account that shows one of them is the cluster's. */
  public List<List<PartWatchRequest>> witnesses(Account account) {
    return kinds.stream()
        .map(group ->
            group.stream()
                .map(kind -> witnesses(account, kind))
                .filter(some -> !some.isEmpty())
                .toList())
        .filter(group -> !group.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** Each is asked for as a ready part, since drivers excuse the absence of a new one. */
  private List<PartWatchRequest> witnesses(Account account, String kind) {
    List<PartWatchRequest> requests = new ArrayList<>();
    owners.forEach((owner, parts) ->
        parts
            .ofKind(kind)
            .filter(this::isWitness)
            .forEach(part ->
                requests.add(
                    PartWatchRequest.of(account, owner.owning(parts), part, PartPhase.READY))));
    return requests;
  }

  private boolean isWitness(PartState part) {
    return proves(part) && part.trace() != null;
  }

  private boolean proves(PartState part) {
    return !part.adopted()
        && !part.unclaimed()
        && kinds.stream().anyMatch(group -> group.contains(part.kind()));
  }
}
