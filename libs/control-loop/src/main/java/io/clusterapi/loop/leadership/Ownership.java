package io.clusterapi.loop.leadership;

import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.schemas.RecordKey;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * The clusters that this process works on, by partition (ADR 0051). Kafka divides the partitions
 * among active replicas. Otherwise there is one partition, the leader is its sole owner, and a
 * standby has none. {@link Locks} gets the wanted partitions from PostgreSQL.
 */
@Singleton
public class Ownership {
  /** The term of a cluster that another replica plans. No partition has this term. */
  public static final long ELSEWHERE = -1;

  private static final long NOT_JOINED = -1;

  /** The life of a claim. The replica has the partition's lock in each phase. */
  enum Phase {
    /** Nothing is planned until the replica knows whether a move is open. */
    CLAIMED,
    OPEN,
    /** No try begins. Planners store the outcomes of the last tries. */
    DRAINING,
    /** No reconciliation begins. */
    CLOSED
  }

  private record Claim(long term, Phase phase) {}

  private final Leadership leadership;
  private final boolean divided;
  private final Map<Integer, Claim> claims = new ConcurrentHashMap<>();
  private volatile Set<Integer> wanted = Set.of();
  private volatile Set<Integer> disputed = Set.of();
  private volatile int partitions;
  private volatile long epoch = NOT_JOINED;
  private volatile boolean serving;
  private volatile Runnable onChange = () -> {};

  /**
   * @param divided {@code capi.replicas.active}
   */
  @Inject
  public Ownership(
      Leadership leadership,
      @ConfigProperty(name = "capi.replicas.active", defaultValue = "false") boolean divided) {
    this.leadership = leadership;
    this.divided = divided;
  }

  /** Whether the replicas of this service divide its clusters. */
  public boolean isDivided() {
    return divided;
  }

  /**
   * Changes whenever another replica may have planned the cluster. What this process remembers of a
   * cluster is valid for one term only.
   */
  public long partitionTerm(ClusterKey key) {
    Claim claim = claims.get(partitionOf(key));
    return claim == null || claim.phase() == Phase.CLAIMED || claim.phase() == Phase.CLOSED
        ? ELSEWHERE
        : claim.term();
  }

  /** Whether a try of an operation of this cluster may begin here. */
  public boolean mayAct(ClusterKey key) {
    return isOpen(partitionOf(key));
  }

  public boolean isOpen(int partition) {
    Claim claim = claims.get(partition);
    return claim != null && claim.phase() == Phase.OPEN;
  }

  /** The partition of a cluster; -1 until the number of partitions is known. */
  public int partitionOf(ClusterKey key) {
    int count = partitions;
    return count <= 1 ? count - 1 : RecordKey.partition(key.toString(), count);
  }

  /** The terms that a write to these clusters must show to the database. */
  public Long[] terms(Collection<ClusterKey> keys) {
    return keys.stream()
        .map(key -> claims.get(partitionOf(key)))
        .map(claim -> claim == null ? ELSEWHERE : claim.term())
        .distinct()
        .toArray(Long[]::new);
  }

  /** The epoch in which this replica has joined. That of a sole owner is 0. */
  public long epoch() {
    return epoch;
  }

  /** The leader's term that each write must show, or 0. A sole owner must be the leader. */
  public long leaderTerm() {
    return epoch == 0 ? leadership.term() : 0;
  }

  /** The part of a common limit that this process may use. The parts add up to 1 at most. */
  public double share() {
    return partitions > 0 ? Math.max(1, claims.size()) / (double) partitions : 1;
  }

  /** Completes when no other process can have the clusters of this one. */
  public Uni<Void> held() {
    return leadership.held();
  }

  /** Whether the database has not confirmed the locks of this replica for so long. */
  public boolean isCutOff(Duration length) {
    return leadership.overdue().compareTo(length) > 0;
  }

  /** Whether this process answers requests from its own state. */
  public boolean isServing() {
    return serving && !leadership.hasEnded();
  }

  public void setServing(boolean serving) {
    this.serving = serving;
  }

  /**
   * Says which partitions this replica should have. The others begin to drain at once.
   *
   * @param count of all partitions; it never changes
   */
  public synchronized void want(Set<Integer> assigned, int count) {
    if (count != partitions || !assigned.equals(wanted)) {
      partitions = count;
      wanted = Set.copyOf(assigned);
      advance(find(number -> isOpen(number) && !assigned.contains(number)), Phase.DRAINING);
    }
  }

  /** Open partitions that Kafka has given to another replica, as that one says. */
  public Set<Integer> disputed() {
    return disputed;
  }

  /** The claimed partitions that wait for {@link #open}. */
  public Set<Integer> claimed() {
    return in(Phase.CLAIMED);
  }

  /** Whether all wanted partitions are open. */
  public boolean isComplete() {
    return wanted.stream().allMatch(this::isOpen);
  }

  public int countOpen() {
    return in(Phase.OPEN).size();
  }

  /** Lets the work on claimed partitions begin. */
  public synchronized void open(Set<Integer> numbers) {
    numbers.forEach(
        number -> advance(Set.of(number), wanted.contains(number) ? Phase.OPEN : Phase.DRAINING));
  }

  /** Lets no further reconciliation of these draining partitions begin. */
  public synchronized void close(Set<Integer> numbers) {
    advance(numbers, Phase.CLOSED);
  }

  /** The terms of all partitions whose locks this replica has. */
  public Map<Integer, Long> termsByPartition() {
    Map<Integer, Long> terms = new HashMap<>();
    claims.forEach((number, claim) -> terms.put(number, claim.term()));
    return terms;
  }

  /** Ends this process, since its memory is out of date. Answers what to fail with. */
  public RuntimeException superseded(String reason) {
    return leadership.superseded(reason);
  }

  void join(long joined, Runnable listener) {
    epoch = joined;
    onChange = listener;
    if (joined == 0) {
      want(Set.of(0), 1);
    }
  }

  boolean hasJoined() {
    return epoch != NOT_JOINED;
  }

  /** Notes the open partitions that another replica asks for. */
  synchronized void dispute(SharedStatus status) {
    disputed = find(number -> isOpen(number) && status.partitions().get(number).asked());
  }

  int partitions() {
    return partitions;
  }

  /** The wanted partitions that this replica has no lock of. */
  Set<Integer> missing() {
    Set<Integer> missing = new TreeSet<>(wanted);
    missing.removeAll(claims.keySet());
    return missing;
  }

  void claim(int number, long term) {
    claims.put(number, new Claim(term, Phase.CLAIMED));
  }

  void drop(int number) {
    claims.remove(number);
  }

  Set<Integer> in(Phase phase) {
    Set<Integer> found = new TreeSet<>();
    claims.forEach((number, claim) -> {
      if (claim.phase() == phase) {
        found.add(number);
      }
    });
    return found;
  }

  private Set<Integer> find(Predicate<Integer> test) {
    return Set.copyOf(claims.keySet().stream().filter(test).toList());
  }

  private void advance(Set<Integer> numbers, Phase phase) {
    numbers.forEach(
        number -> claims.computeIfPresent(number, (_, claim) -> new Claim(claim.term(), phase)));
    onChange.run();
  }
}
