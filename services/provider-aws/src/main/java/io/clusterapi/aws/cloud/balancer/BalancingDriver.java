package io.clusterapi.aws.cloud.balancer;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.client.AwsFailures;
import io.clusterapi.aws.cloud.driver.NetworkPace;
import io.clusterapi.aws.planning.Balancer;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.LimitedCalls;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.Account;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The common part of load balancing drivers. Names are unique. A call that names several resources
 * fails when one of them is gone; the driver then asks for each by itself.
 *
 * @param <D> AWS' description of one resource
 */
abstract class BalancingDriver<D> implements PartDriver {
  protected final AwsCalls calls;
  private final String kind;

  protected BalancingDriver(AwsCalls calls, String kind) {
    this.calls = calls;
    this.kind = kind;
  }

  @Override
  public final String kind() {
    return kind;
  }

  @Override
  public final Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public boolean comparesWithLateReads(PartTry attempt) {
    return true;
  }

  @Override
  public final int batch() {
    return 20;
  }

  @Override
  public final int intervalsPerObservation() {
    return NetworkPace.TURNS;
  }

  /** Descriptions by identifier. Fails when one of the resources is gone. */
  protected abstract Uni<Map<String, D>> described(Account account, List<String> ids);

  /** Compares a resource with its declaration. */
  protected abstract Sighting sighting(PartWatchRequest part, D found);

  @Override
  public final Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
    return known(account, parts.stream().map(PartWatchRequest::id).distinct().toList())
        .map(found ->
            parts.stream()
                .map(part ->
                    found.containsKey(part.id())
                        ? sighting(part, found.get(part.id()))
                        : Sighting.of(part.id(), Presence.UNKNOWN, Map.of()))
                .toList());
  }

  /** Descriptions of those resources that exist. */
  protected final Uni<Map<String, D>> known(Account account, List<String> ids) {
    // Without a name AWS would list every one of the account.
    return ids.isEmpty()
        ? Uni.createFrom().item(Map.of())
        : LimitedCalls.absentIfUnknown(described(account, ids))
            .flatMap(
                found -> found != null ? Uni.createFrom().item(found) : oneByOne(account, ids));
  }

  private Uni<Map<String, D>> oneByOne(Account account, List<String> ids) {
    return Multi.createFrom()
        .iterable(ids.size() == 1 ? List.<String>of() : ids)
        .onItem()
        .transformToUniAndConcatenate(id ->
            LimitedCalls.absentIfUnknown(described(account, List.of(id)))
                .map(found -> found == null ? Map.<String, D>of() : found))
        .collect()
        .in(HashMap::new, Map::putAll);
  }

  /** Another load balancer has this name and lacks this cluster's tag. */
  protected static CloudException namesake(PartTry attempt, String what, String name) {
    return AwsFailures.exception(
        Category.ALREADY_EXISTS,
        ("Cannot create %s %s: one with this name already exists and does not belong to"
                + " this cluster. Delete it if it is unused, or %s")
            .formatted(
                what,
                name,
                isPrimary(attempt)
                    ? "create the cluster again with another spec.controlPlaneLoadBalancer.name"
                    : "remove spec.secondaryControlPlaneLoadBalancer, and add it with another name"));
  }

  /** The subnets for a new load balancer. */
  protected static List<String> subnets(PartTry attempt, List<String> keys) {
    if (keys.isEmpty()) {
      throw AwsFailures.exception(
          Category.INVALID,
          "spec.network.subnets: an internet-facing load balancer needs a public subnet,"
              + " found none:"
              + (isPrimary(attempt)
                  ? " add one to the list, or set spec.controlPlaneLoadBalancer.scheme to internal in a new AWSCluster"
                  : " add one to spec.secondaryControlPlaneLoadBalancer.subnets"));
    }
    return keys.stream().map(attempt::input).toList();
  }

  protected static <R> Uni<Void> when(boolean needed, Supplier<Uni<R>> call) {
    return needed ? call.get().replaceWithVoid() : Uni.createFrom().voidItem();
  }

  private static boolean isPrimary(PartTry attempt) {
    return Balancer.ofPart(attempt.key()) == Balancer.PRIMARY;
  }
}
