package io.clusterapi.provider.part;

import io.clusterapi.planning.ManualClock;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * A cloud that is late, loses answers, throttles and refuses, in an order that the seed determines.
 */
final class PretendCloud {
  static final class Thing {
    final String id;
    final String key;
    final Set<String> uses;
    final long visibleAt;
    String parameters;
    long readyAt;
    long goneAt = Long.MAX_VALUE;
    boolean gone;
    boolean broken;

    Thing(String id, String key, Set<String> uses, String parameters, long visibleAt) {
      this.id = id;
      this.key = key;
      this.uses = uses;
      this.parameters = parameters;
      this.visibleAt = visibleAt;
    }
  }

  final List<Thing> things = new ArrayList<>();
  final Random random;
  final ManualClock clock;
  boolean faulty = true;

  /** How long the cloud does not know a new resource, even without faults. */
  long lag;

  /** Every call finds nothing, as with the credentials of another account. */
  boolean hidden;

  /** The next deletion is accepted but never finished. */
  boolean nextRemovalBreaks;

  private final Map<String, Thing> byToken = new HashMap<>();
  private int ids;

  PretendCloud(Random random, ManualClock clock) {
    this.random = random;
    this.clock = clock;
  }

  List<PartDriver> drivers() {
    List<PartDriver> drivers = new ArrayList<>();
    for (PartDriver.Uniqueness uniqueness : PartDriver.Uniqueness.values()) {
      drivers.add(new Driver(uniqueness));
    }
    return drivers;
  }

  List<Thing> live() {
    settle();
    return things.stream().filter(thing -> !thing.gone).toList();
  }

  /** Deletes something without the owner's knowledge, unless something else uses it. */
  boolean vanish() {
    List<Thing> free = live().stream().filter(thing -> users(thing).isEmpty()).toList();
    if (free.isEmpty()) {
      return false;
    }
    free.get(random.nextInt(free.size())).gone = true;
    return true;
  }

  private void settle() {
    things.stream().filter(t -> t.goneAt <= clock.millis()).forEach(t -> t.gone = true);
  }

  private List<Thing> users(Thing thing) {
    return live().stream().filter(other -> other.uses.contains(thing.id)).toList();
  }

  private Optional<Thing> live(String id) {
    return live().stream().filter(thing -> thing.id.equals(id)).findFirst();
  }

  private void before() {
    if (faulty && random.nextInt(5) == 0) {
      fail(
          switch (random.nextInt(4)) {
            case 0 -> Category.THROTTLED;
            case 1 -> Category.QUOTA;
            case 2 -> Category.INVALID;
            default -> Category.UNKNOWN_OUTCOME;
          });
    }
  }

  private void after() {
    if (faulty && random.nextInt(4) == 0) {
      fail(Category.UNKNOWN_OUTCOME);
    }
  }

  private static void fail(Category category) {
    throw new CloudException(
        new CloudFailure(category, "Pretended", "pretended " + category, Optional.empty()), null);
  }

  private final class Driver implements PartDriver {
    private final Uniqueness uniqueness;

    Driver(Uniqueness uniqueness) {
      this.uniqueness = uniqueness;
    }

    @Override
    public String kind() {
      return uniqueness.name();
    }

    @Override
    public Uniqueness uniqueness() {
      return uniqueness;
    }

    @Override
    public Uni<Optional<String>> find(PartTry attempt) {
      before();
      // Reads are stale: a new resource may not be listed yet.
      return Uni.createFrom()
          .item(
              live().stream()
                  .filter(thing -> thing.key.equals(attempt.key()))
                  .filter(this::known)
                  .map(thing -> thing.id)
                  .findFirst());
    }

    @Override
    public Uni<String> create(PartTry attempt) {
      before();
      Set<String> uses = new java.util.HashSet<>();
      attempt.request().inputs().values().forEach(input -> uses.add(input.id()));
      if (uniqueness == Uniqueness.TOKEN && byToken.containsKey(attempt.token())) {
        if (!byToken.get(attempt.token()).uses.equals(uses)) {
          fail(Category.TOKEN_USED);
        }
        return Uni.createFrom().item(byToken.get(attempt.token()).id);
      }
      if (uniqueness == Uniqueness.NAME
          && live().stream().anyMatch(thing -> thing.key.equals(attempt.key()))) {
        fail(Category.ALREADY_EXISTS);
      }
      if (uses.stream().anyMatch(id -> live(id).isEmpty())) {
        fail(Category.NOT_FOUND);
      }
      Thing thing =
          new Thing(
              "id-" + ++ids,
              attempt.key(),
              uses,
              attempt.request().parameters(),
              clock.millis() + (faulty ? random.nextInt(8_000) : lag));
      thing.readyAt = clock.millis() + random.nextInt(3_000);
      things.add(thing);
      byToken.put(attempt.token(), thing);
      after();
      return Uni.createFrom().item(thing.id);
    }

    @Override
    public Uni<PartOutcome> configure(PartTry attempt, String id) {
      before();
      Optional<Thing> thing = live(id);
      if (thing.isEmpty()) {
        fail(Category.ENDED);
      }
      thing.get().parameters = attempt.request().parameters();
      after();
      return Uni.createFrom()
          .item(
              thing.get().readyAt <= clock.millis()
                  ? PartOutcome.ready(id, Map.of())
                  : PartOutcome.pending(id, Map.of()));
    }

    @Override
    public Uni<PartOutcome> delete(PartTry attempt, String id) {
      before();
      // Writes are late too: EC2 answers NotFound for an instance that it started a second ago.
      Optional<Thing> thing = live(id).filter(this::known);
      if (thing.isEmpty()) {
        fail(Category.NOT_FOUND);
      }
      if (nextRemovalBreaks) {
        nextRemovalBreaks = false;
        thing.get().broken = true;
        return Uni.createFrom().item(PartOutcome.going(id));
      }
      thing.get().broken = false;
      if (!users(thing.get()).isEmpty()) {
        fail(Category.IN_USE);
      }
      boolean atOnce = random.nextBoolean();
      thing.get().goneAt = clock.millis() + (atOnce ? 0 : 1_000 + random.nextInt(2_000));
      after();
      return Uni.createFrom().item(atOnce ? PartOutcome.gone() : PartOutcome.going(id));
    }

    @Override
    public Uni<List<Sighting>> observe(Account account, List<PartWatchRequest> parts) {
      return Uni.createFrom().item(parts.stream().map(this::sighting).toList());
    }

    private boolean known(Thing thing) {
      return !hidden && thing.visibleAt <= clock.millis();
    }

    private Sighting sighting(PartWatchRequest watchRequest) {
      Optional<Thing> thing = live(watchRequest.id()).filter(this::known);
      if (thing.isPresent() && thing.get().broken) {
        return Sighting.broken(watchRequest.id(), "Broken", "pretended failure")
            .answering(watchRequest, clock.millis());
      }
      boolean existed = things.stream().anyMatch(t -> t.id.equals(watchRequest.id()) && t.gone);
      Sighting.Presence presence =
          thing
              .map(found ->
                  found.readyAt <= clock.millis()
                      ? Sighting.Presence.READY
                      : Sighting.Presence.PENDING)
              .orElse(existed ? Sighting.Presence.GONE : Sighting.Presence.UNKNOWN);
      return Sighting.of(watchRequest.id(), presence, Map.of())
          .answering(watchRequest, clock.millis());
    }
  }
}
