package io.clusterapi.lanes;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** The order in which a CI run takes long parts until its time is over. */
final class LongOrder {
  /** The rotation gets every fifth place, even if the changed code could fill the run. */
  private static final int CHANGED_IN_A_ROW = 4;

  /**
   * @param own the part's source and the code of its module
   * @param others further code that it tests
   */
  record Candidate(String name, List<String> own, List<String> others) {}

  private LongOrder() {}

  /**
   * The parts of changed code come first, the newest change before older ones, and a module's own
   * parts before those that test it from outside. The other parts follow in rotation.
   *
   * @param commits the files of each commit since the last landing, the newest commit first
   * @param turn the place at which the rotation begins
   */
  static List<String> of(List<Candidate> candidates, List<List<String>> commits, int turn) {
    List<Candidate> rotation = new ArrayList<>(candidates);
    // A fixed shuffle, so that one run does not get the parts of just one module.
    Collections.shuffle(rotation, new Random(0));
    Collections.rotate(rotation, -turn);
    Deque<Candidate> changed =
        new ArrayDeque<>(
            rotation.stream()
                .filter(part -> isChanged(part, commits))
                .sorted(Comparator.comparingInt(part -> rank(part, commits)))
                .toList());
    List<String> order = new ArrayList<>();
    while (!rotation.isEmpty()) {
      boolean rotates =
          changed.isEmpty() || order.size() % (CHANGED_IN_A_ROW + 1) == CHANGED_IN_A_ROW;
      Candidate next = rotates ? rotation.get(0) : changed.peek();
      rotation.remove(next);
      changed.remove(next);
      order.add(next.name());
    }
    return order;
  }

  /** Whether one of the commits changed code that the part tests. */
  static boolean isChanged(Candidate part, List<List<String>> commits) {
    return rank(part, commits) < 2 * commits.size();
  }

  private static int rank(Candidate part, List<List<String>> commits) {
    return Math.min(2 * age(part.own(), commits), 2 * age(part.others(), commits) + 1);
  }

  /** The number of commits after the newest one that changed these folders. */
  private static int age(List<String> folders, List<List<String>> commits) {
    return IntStream.range(0, commits.size())
        .filter(age -> commits.get(age).stream().anyMatch(file -> isBelow(file, folders)))
        .findFirst()
        .orElse(commits.size());
  }

  private static boolean isBelow(String file, List<String> folders) {
    return folders.stream().anyMatch(folder -> (file + "/").startsWith(folder + "/"));
  }
}
