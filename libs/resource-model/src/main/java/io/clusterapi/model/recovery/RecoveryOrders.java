package io.clusterapi.model.recovery;

import io.clusterapi.model.recovery.RecoveryState.Phase;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which phase the services may enter. Pure. */
public final class RecoveryOrders {
  private RecoveryOrders() {}

  /** The order that begins a round which no service has seen. */
  public static RecoveryState begin(Collection<RecoveryState> states) {
    return new RecoveryState(highestRound(states) + 1, Phase.Preparing, "");
  }

  /**
   * The order for all services; empty if none of those that answered is recovering.
   *
   * @param silent the services that did not answer
   */
  public static Optional<RecoveryState> next(
      Map<String, RecoveryState> states, Set<String> silent) {
    if (states.values().stream().noneMatch(RecoveryState::underWay)) {
      return Optional.empty();
    }
    long round = highestRound(states.values());
    if (states.values().stream().anyMatch(one -> one.round() == round && !one.underWay())
        && states.values().stream()
            .anyMatch(one -> one.underWay() && isBehind(one, round, Phase.Republished))) {
      // A service that was installed after the last round has found a new loss.
      return Optional.of(begin(states.values()));
    }
    String unprepared = listBehind(states, silent, round, Phase.Prepared);
    if (!unprepared.isEmpty()) {
      return Optional.of(new RecoveryState(round, Phase.Preparing, unprepared));
    }
    String unpublished = listBehind(states, silent, round, Phase.Republished);
    return Optional.of(
        new RecoveryState(
            round, unpublished.isEmpty() ? Phase.CatchingUp : Phase.Republishing, unpublished));
  }

  private static String listBehind(
      Map<String, RecoveryState> states, Set<String> silent, long round, Phase phase) {
    return Stream.concat(
            silent.stream(),
            states.keySet().stream().filter(name -> isBehind(states.get(name), round, phase)))
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private static boolean isBehind(RecoveryState state, long round, Phase phase) {
    return state.round() < round || state.phase().isBefore(phase);
  }

  private static long highestRound(Collection<RecoveryState> states) {
    return states.stream().mapToLong(RecoveryState::round).max().orElse(0);
  }
}
