package io.clusterapi.aws.cloud.balancer;

import io.clusterapi.aws.cloud.client.AwsCalls;
import io.clusterapi.aws.cloud.driver.NetworkPace;
import io.clusterapi.aws.planning.PartKinds;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartOutcome;
import io.clusterapi.provider.part.PartWatchRequest;
import io.clusterapi.provider.part.Sighting;
import io.clusterapi.provider.part.Sighting.Presence;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Registers instances with a load balancer of either type. The instance exists already, so
 * registering it is the part's configuration. Registering it again changes nothing.
 */
abstract class RegisteringDriver implements PartDriver {
  private static final Set<String> UNKNOWN_INSTANCE = Set.of("InvalidInstance", "InvalidTarget");

  protected final AwsCalls calls;
  private final String kind;

  protected RegisteringDriver(AwsCalls calls, String kind) {
    this.calls = calls;
    this.kind = kind;
  }

  protected abstract Uni<?> register(PartTry attempt, String instance);

  protected abstract Uni<?> deregister(PartTry attempt, String instance);

  @Override
  public final String kind() {
    return kind;
  }

  @Override
  public final Uniqueness uniqueness() {
    return Uniqueness.NAME;
  }

  @Override
  public final Uni<Optional<String>> find(PartTry attempt) {
    return create(attempt).map(Optional::of);
  }

  @Override
  public final Uni<String> create(PartTry attempt) {
    return Uni.createFrom().item(attempt.input(PartKinds.KEY_INSTANCE));
  }

  @Override
  public final Uni<PartOutcome> configure(PartTry attempt, String id) {
    return register(attempt, id).map(_ -> PartOutcome.ready(id, Map.of()));
  }

  @Override
  public final Uni<PartOutcome> delete(PartTry attempt, String id) {
    return deregister(attempt, id)
        .replaceWithVoid()
        .onFailure(RegisteringDriver::unknownInstance)
        .recoverWithNull()
        .map(_ -> PartOutcome.gone());
  }

  // The instance ended a while ago, and the load balancer has dropped it.
  private static boolean unknownInstance(Throwable failure) {
    return failure instanceof CloudException cloud
        && UNKNOWN_INSTANCE.contains(cloud.failure().code());
  }

  @Override
  public final int intervalsPerObservation() {
    return NetworkPace.TURNS;
  }

  protected static Sighting sighting(PartWatchRequest part, Set<String> registered) {
    return registered.contains(part.id())
        ? Sighting.of(part.id(), Presence.READY, Map.of())
        : Sighting.drift(
            part.id(),
            Map.of(),
            "Instance %s is no longer registered with the load balancer".formatted(part.id()));
  }

  @Override
  public boolean createsInConfigure() {
    return true;
  }

  @Override
  public boolean isResource() {
    return false;
  }
}
