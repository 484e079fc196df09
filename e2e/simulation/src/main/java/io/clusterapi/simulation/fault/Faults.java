package io.clusterapi.simulation.fault;

import io.clusterapi.simulation.kernel.VirtualProcess;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * What goes wrong between the services, their database and their broker. Without a fault, each
 * statement and record only takes a short, seeded time.
 */
public final class Faults {
  private static final Duration LONGEST_DELAY = Duration.ofSeconds(3);

  /** The probability of a fault is that of each single step. */
  public enum Fault {
    /** A record reaches the log or its consumer up to three seconds late. */
    LATE_RECORD,
    /** A consumer gets a partition's records again, from its committed offset on. */
    REPEATED_RECORDS,
    /** A connection breaks before the database has the statement. */
    LOST_STATEMENT,
    /** A connection breaks after the database has carried the statement out. */
    LOST_ANSWER,
    /** A service dies before or after a statement or a record. */
    CRASH
  }

  /** The broker dies, and comes back without records that it has acknowledged. */
  public enum Loss {
    /** Kafka loses its tail: the newest records of most partitions, and some groups' offsets. */
    TAIL,
    /** Kafka loses everything. */
    EVERYTHING
  }

  private final VirtualProcess dice;
  private final Account account;
  private final Map<Fault, Double> probabilities = new EnumMap<>(Fault.class);
  private final Map<Fault, Integer> struck = new EnumMap<>(Fault.class);
  private Consumer<String> crash = _ -> {};
  private Consumer<Loss> lose = _ -> {};
  private Loss plannedLoss;
  private int batchesUntilLoss;

  /**
   * @param dice a process without threads, for its random numbers
   */
  public Faults(VirtualProcess dice, Account account) {
    this.dice = dice;
    this.account = account;
  }

  public Faults set(Fault fault, double probability) {
    probabilities.put(fault, probability);
    return this;
  }

  /** Everything works from here on. A planned loss strikes first. */
  public void end() {
    probabilities.clear();
    strikePlannedLoss();
  }

  /** Lets Kafka lose records right after it has acknowledged so many further batches. */
  public void planLoss(Loss loss, int batches) {
    plannedLoss = loss;
    batchesUntilLoss = batches;
  }

  /** Kafka has acknowledged a batch, which no consumer has read yet. */
  public void countBatch() {
    if (--batchesUntilLoss <= 0) {
      strikePlannedLoss();
    }
  }

  /** Sets the action that ends the broker and removes records. */
  public void loseBy(Consumer<Loss> action) {
    lose = action;
  }

  private void strikePlannedLoss() {
    Loss loss = plannedLoss;
    plannedLoss = null;
    if (loss != null) {
      account.note("kafka", "FAULT loses " + loss);
      lose.accept(loss);
    }
  }

  /** How often each fault has struck. */
  public Map<Fault, Integer> struck() {
    return new EnumMap<>(struck);
  }

  /** Sets the action that ends a service, by its name. */
  public void crashBy(Consumer<String> action) {
    crash = action;
  }

  /** Decides one step of a service. */
  public boolean strikes(Fault fault, String service, String step) {
    double probability = probabilities.getOrDefault(fault, 0.0);
    if (probability == 0 || random(service, fault.name()).nextDouble() >= probability) {
      return false;
    }
    struck.merge(fault, 1, Integer::sum);
    account.note(service, "FAULT " + fault + " " + step);
    return true;
  }

  /** A place where a service may die. Returns whether it did. */
  public boolean crashes(String service, String step) {
    boolean strikes = strikes(Fault.CRASH, service, step);
    if (strikes) {
      crash.accept(service);
    }
    return strikes;
  }

  /** The time that a statement takes to the database. */
  public Duration statementDelay(String service) {
    return Duration.ofMillis(random(service, "statement").nextInt(1, 4));
  }

  /** The time that a record takes to or from the log. */
  public Duration recordDelay(String service, String channel) {
    RandomGenerator random = random(service, channel);
    return Duration.ofMillis(
        strikes(Fault.LATE_RECORD, service, "on the channel " + channel)
            ? random.nextLong(LONGEST_DELAY.toMillis())
            : random.nextInt(1, 10));
  }

  public RandomGenerator random(String service, String purpose) {
    return dice.random(service + " " + purpose);
  }
}
