package io.clusterapi.simulator.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * All resources of the simulated clouds. Each transaction is one line of a journal on disk, with
 * its ledger entries, so a killed simulator continues with exactly the acts it answered. Safe for
 * use from several threads.
 */
public final class World implements AutoCloseable {
  /** How far back {@link #readAsOf} can look; changes older than that are forgotten. */
  public static final Duration MEMORY = Duration.ofMinutes(2);

  private record PartitionKey(Scope scope, String type) {}

  private record Past(Instant time, long version, ResourceKey key, Resource before) {}

  private final ReentrantLock lock = new ReentrantLock();
  private final Map<PartitionKey, Partition> partitions = new HashMap<>();
  private final WarmResources warm;
  private final Partition empty;
  private final Deque<Past> past = new ArrayDeque<>();
  private final List<Consumer<Set<ResourceKey>>> listeners = new CopyOnWriteArrayList<>();
  private final AtomicLong commits = new AtomicLong();
  private final Clock clock;
  private final Ledger ledger;
  private final Journal journal;
  private long sequence;

  private World(Clock clock, Ledger ledger, Journal journal, long warmBytes) {
    this.clock = clock;
    this.ledger = ledger;
    this.journal = journal;
    this.warm = new WarmResources(warmBytes, slot -> resource(journal.read(slot)));
    this.empty = new Partition(warm);
  }

  /** Opens the world kept in the folder, completing the ledger with what a crash left unwritten. */
  public static World open(Path folder, Ledger ledger, Clock clock) {
    return open(folder, ledger, clock, WarmResources.DEFAULT_BYTES);
  }

  /**
   * @param warmBytes the memory for resources that the journal has too
   */
  static World open(Path folder, Ledger ledger, Clock clock, long warmBytes) {
    Journal journal = Journal.open(folder.resolve("world.jsonl"));
    World world = new World(clock, ledger, journal, warmBytes);
    journal.replay(world::apply);
    journal.compact(
        world.partitions.values().stream()
            .flatMap(partition -> partition.slots().stream())
            .sorted(Comparator.comparingLong(slot -> slot.sequence))
            .toList());
    return world;
  }

  /**
   * Runs the act alone, then makes its changes durable. When it throws, nothing has changed. What
   * it asked to run after the commit runs on the calling thread, after the lock is released.
   */
  public <T> T write(Function<Transaction, T> act) {
    Transaction transaction = new Transaction(this);
    T result;
    lock.lock();
    try {
      result = act.apply(transaction);
      commit(transaction);
    } catch (RuntimeException | Error e) {
      transaction.before().forEach(this::set);
      throw e;
    } finally {
      lock.unlock();
    }
    if (!transaction.before().isEmpty()) {
      Set<ResourceKey> changed = Set.copyOf(transaction.before().keySet());
      listeners.forEach(listener -> listener.accept(changed));
    }
    transaction.actions().forEach(Runnable::run);
    return result;
  }

  /** Runs the act on the present state. */
  public <T> T read(Function<View, T> act) {
    return readAsOf(null, act);
  }

  /**
   * Runs the act on the state as it was at the moment, at most {@link #MEMORY} ago; null is now.
   */
  public <T> T readAsOf(Instant moment, Function<View, T> act) {
    return readIn(
        () -> moment == null ? new Present() : new AsOf(change -> change.time().isAfter(moment)),
        act);
  }

  /** The number of commits since the start. */
  long version() {
    return commits.get();
  }

  /** Runs the act on the state after that many commits, at most {@link #MEMORY} ago. */
  <T> T readVersion(long version, Function<View, T> act) {
    return readIn(
        () -> version >= version() ? new Present() : new AsOf(change -> change.version() > version),
        act);
  }

  private <T> T readIn(Supplier<View> view, Function<View, T> act) {
    lock.lock();
    try {
      return act.apply(view.get());
    } finally {
      lock.unlock();
    }
  }

  /** Tells the listener which resources changed, after each commit, on the committing thread. */
  public void onCommit(Consumer<Set<ResourceKey>> listener) {
    listeners.add(listener);
  }

  public Clock clock() {
    return clock;
  }

  /** How many resources were looked at since the start: the measure of the clouds' work. */
  public long countReads() {
    return read(_ -> warm.countReads());
  }

  /** Every resource of every cloud. */
  public List<Resource> all() {
    lock.lock();
    try {
      return partitions.values().stream().flatMap(resources -> resources.all().stream()).toList();
    } finally {
      lock.unlock();
    }
  }

  /** Every resource of a type in all scopes. */
  public List<Resource> everywhere(String cloud, String type) {
    lock.lock();
    try {
      List<Resource> found = new ArrayList<>();
      partitions.forEach((partition, resources) -> {
        if (partition.type().equals(type) && partition.scope().cloud().equals(cloud)) {
          found.addAll(resources.all());
        }
      });
      return found;
    } finally {
      lock.unlock();
    }
  }

  private void commit(Transaction transaction) {
    if (transaction.before().isEmpty() && transaction.entries().isEmpty()) {
      return;
    }
    Instant now = clock.instant();
    List<ResourceKey> keys = List.copyOf(transaction.before().keySet());
    List<ObjectNode> changes =
        keys.stream().map(key -> change(key, current(key).orElse(null))).toList();
    List<Journal.Change> written = new ArrayList<>();
    ledger.append(
        transaction.entries(), stamped -> written.addAll(journal.append(changes, stamped)));
    long version = commits.incrementAndGet();
    for (int i = 0; i < keys.size(); i++) {
      past.addLast(new Past(now, version, keys.get(i), transaction.before().get(keys.get(i))));
      stored(keys.get(i), written.get(i));
    }
    Instant horizon = now.minus(MEMORY);
    while (!past.isEmpty() && past.peekFirst().time().isBefore(horizon)) {
      past.removeFirst();
    }
  }

  private static ObjectNode change(ResourceKey key, Resource resource) {
    ObjectNode change = Ledger.mapper().createObjectNode();
    change.put("cloud", key.scope().cloud()).put("account", key.scope().account());
    change.put("region", key.scope().region()).put("type", key.type()).put("id", key.id());
    if (resource != null) {
      change.put("sequence", resource.sequence());
      change.set("shown", resource.shown());
      change.set("hidden", resource.hidden());
    }
    return change;
  }

  private static ResourceKey key(JsonNode change) {
    Scope scope =
        new Scope(
            change.path("cloud").asText().intern(),
            change.path("account").asText().intern(),
            change.path("region").asText().intern());
    return new ResourceKey(
        scope, change.path("type").asText().intern(), change.path("id").asText());
  }

  private static Resource resource(JsonNode change) {
    return new Resource(
        key(change),
        change.path("sequence").asLong(),
        (ObjectNode) change.get("shown"),
        (ObjectNode) change.get("hidden"));
  }

  private void apply(List<Journal.Change> changes, List<LedgerEntry> entries) {
    for (Journal.Change change : changes) {
      ResourceKey key = key(change.json());
      sequence = Math.max(sequence, change.json().path("sequence").asLong());
      set(key, change.json().has("shown") ? resource(change.json()) : null);
      stored(key, change);
    }
    ledger.restore(entries);
  }

  private void stored(ResourceKey key, Journal.Change change) {
    partition(key.scope(), key.type()).stored(key.id(), change.offset(), change.length());
  }

  /** A shared empty one if no resource of the type was ever there. */
  Partition partition(Scope scope, String type) {
    return partitions.getOrDefault(new PartitionKey(scope, type), empty);
  }

  boolean mentions(String id) {
    return partitions.values().stream().anyMatch(partition -> partition.countMentioning(id) > 0);
  }

  Optional<Resource> current(ResourceKey key) {
    return Optional.ofNullable(partition(key.scope(), key.type()).get(key.id()));
  }

  void set(ResourceKey key, Resource resource) {
    Partition partition =
        partitions.computeIfAbsent(
            new PartitionKey(key.scope(), key.type()), _ -> new Partition(warm));
    if (resource == null) {
      partition.remove(key.id());
    } else {
      partition.put(resource);
    }
  }

  long nextSequence() {
    return ++sequence;
  }

  @Override
  public void close() {
    lock.lock();
    try {
      journal.close();
    } finally {
      lock.unlock();
    }
  }

  private final class Present implements View {
    @Override
    public Optional<Resource> find(ResourceKey key) {
      return current(key);
    }

    @Override
    public Collection<Resource> list(Scope scope, String type) {
      return partition(scope, type).all();
    }

    @Override
    public Collection<Resource> mentioning(Scope scope, String type, List<String> texts) {
      return partition(scope, type).mentioning(texts);
    }

    @Override
    public int countMentioning(Scope scope, String type, String text) {
      return partition(scope, type).countMentioning(text);
    }

    @Override
    public List<Resource> listAfter(Scope scope, String type, long sequence, int most) {
      return partition(scope, type).after(sequence, most);
    }
  }

  /** The present with every change since a moment taken back. */
  private final class AsOf implements View {
    private final Map<ResourceKey, Optional<Resource>> then = new HashMap<>();

    AsOf(Predicate<Past> isLater) {
      Iterator<Past> newestFirst = past.descendingIterator();
      while (newestFirst.hasNext()) {
        Past change = newestFirst.next();
        if (!isLater.test(change)) {
          break;
        }
        then.put(change.key(), Optional.ofNullable(change.before()));
      }
    }

    @Override
    public Optional<Resource> find(ResourceKey key) {
      Optional<Resource> known = then.get(key);
      return known == null ? current(key) : known;
    }

    @Override
    public Collection<Resource> list(Scope scope, String type) {
      return mentioning(scope, type, List.of());
    }

    @Override
    public Collection<Resource> mentioning(Scope scope, String type, List<String> texts) {
      Map<String, Resource> found = new LinkedHashMap<>();
      partition(scope, type)
          .mentioning(texts)
          .forEach(resource -> found.put(resource.id(), resource));
      then.forEach((key, resource) -> {
        if (key.scope().equals(scope) && key.type().equals(type)) {
          resource
              .filter(old -> Partition.mentions(old, texts))
              .ifPresentOrElse(old -> found.put(key.id(), old), () -> found.remove(key.id()));
        }
      });
      return found.values().stream()
          .sorted((a, b) -> Long.compare(a.sequence(), b.sequence()))
          .toList();
    }
  }
}
