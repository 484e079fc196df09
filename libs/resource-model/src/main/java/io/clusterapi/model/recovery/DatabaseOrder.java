package io.clusterapi.model.recovery;

import io.clusterapi.model.recovery.DatabaseState.Check;
import io.clusterapi.model.recovery.DatabaseState.Phase;
import io.clusterapi.model.recovery.DatabaseState.Start;
import java.util.Map;
import java.util.TreeMap;

/**
 * What the gateway asks of a service about its database. Each order may be repeated.
 *
 * @param finding for {@code Hold}
 * @param starts for {@code Hold}, that of the service that is held already, if any. For {@code
 *     Rebuild}, those of all services
 * @param seen for {@code Watch}; the answer waits until the state differs from it
 */
public record DatabaseOrder(
    Step step, String finding, Map<String, Start> starts, DatabaseState seen) {
  public DatabaseOrder {
    starts = starts == null ? Map.of() : starts;
  }

  /** The sorts of orders. */
  public enum Step {
    Read,
    Watch,
    /** No service has lost a commit. */
    Confirm,
    Hold,
    Rebuild,
    Resume
  }

  public static DatabaseOrder of(Step step) {
    return new DatabaseOrder(step, "", Map.of(), null);
  }

  /**
   * The orders that need no operator, by service: one service's loss holds all others, and the
   * checks end when all have passed.
   *
   * @param answers of the services that have just answered
   * @param silent the last known state of each other service; null for none
   */
  public static Map<String, DatabaseOrder> next(
      Map<String, DatabaseState> answers, Map<String, DatabaseState> silent) {
    Map<String, DatabaseState> known = new TreeMap<>(silent);
    known.putAll(answers);
    Map<String, DatabaseOrder> orders = new TreeMap<>();
    known.forEach((origin, held) -> {
      if (held != null && held.phase() == Phase.Held) {
        DatabaseOrder hold =
            new DatabaseOrder(Step.Hold, held.finding(), Map.of(origin, held.own()), null);
        answers.forEach((service, state) -> {
          if (state.mustFollow(origin, held.own())) {
            orders.putIfAbsent(service, hold);
          }
        });
      }
    });
    if (orders.isEmpty()
        && silent.isEmpty()
        && answers.values().stream().noneMatch(state -> state.check() == Check.Checking)) {
      answers.forEach((service, state) -> {
        if (state.check() == Check.Checked) {
          orders.put(service, of(Step.Confirm));
        }
      });
    }
    return orders;
  }

  /** Tells the services where each one's records begin. */
  public static DatabaseOrder rebuild(Map<String, DatabaseState> answers) {
    Map<String, Start> starts = new TreeMap<>();
    answers.forEach((service, state) -> starts.put(service, state.own()));
    return new DatabaseOrder(Step.Rebuild, "", starts, null);
  }
}
