package io.clusterapi.http;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/** Limits how often the same entry is logged: ten times at once, and then once a minute. */
final class RepeatedEntries {
  private static final int BURST = 10;
  private static final long INTERVAL = Duration.ofMinutes(1).toNanos();
  private static final int MAX_TEXTS = 10_000;

  /** A counter or a duration. Digits within a name or an address tell entries apart. */
  private static final Pattern NUMBER = Pattern.compile("(?<=[\\s=(#])\\d++(?![\\w-]|\\.\\d)");

  private static final class Budget {
    long nextAllowed;
    long suppressed;
  }

  private final LongSupplier nanos;

  /** By the hash of the text, which may be long. */
  private final Map<Integer, Budget> budgets = new LinkedHashMap<>(64, 0.75f, true);

  RepeatedEntries(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /**
   * Empty if the entry is suppressed. Otherwise, how many of its kind were suppressed before it.
   */
  synchronized OptionalLong admit(String text) {
    long now = nanos.getAsLong();
    long full = now - (BURST - 1) * INTERVAL;
    Budget budget =
        budgets.computeIfAbsent(
            NUMBER.matcher(text).replaceAll("").hashCode(),
            _ -> {
              Budget first = new Budget();
              first.nextAllowed = full;
              return first;
            });
    if (budgets.size() > MAX_TEXTS) {
      budgets.remove(budgets.keySet().iterator().next());
    }
    if (now < budget.nextAllowed) {
      budget.suppressed++;
      return OptionalLong.empty();
    }
    budget.nextAllowed = Math.max(budget.nextAllowed, full) + INTERVAL;
    long suppressed = budget.suppressed;
    budget.suppressed = 0;
    return OptionalLong.of(suppressed);
  }
}
