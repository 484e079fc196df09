package io.clusterapi.clusterctl.move;

import io.clusterapi.clusterctl.Failure;
import java.util.List;
import java.util.stream.Collectors;

/** The clusters cannot move as they are. Another try would not help, so the move is aborted. */
final class Refusal extends Failure {
  private static final long serialVersionUID = 1L;
  private static final int MOST_SHOWN = 20;
  private static final String HEADING = "The clusters cannot be moved:";

  private final String problems;

  private Refusal(String problems) {
    super(HEADING + problems, "Nothing was moved.");
    this.problems = problems;
  }

  /** Throws if there are problems. Each names its object and what to do. */
  static void ifAny(List<String> problems) {
    if (!problems.isEmpty()) {
      String more =
          problems.size() > MOST_SHOWN
              ? "\n... and %d more".formatted(problems.size() - MOST_SHOWN)
              : "";
      throw new Refusal(
          problems.stream()
              .limit(MOST_SHOWN)
              .map(problem -> "\n- " + problem.replace("\n", "\n  "))
              .collect(Collectors.joining("", "", more)));
    }
  }

  /** The same problems, for a command that is no move. */
  Failure reworded(String heading, String next) {
    return new Failure(heading + problems, next);
  }
}
