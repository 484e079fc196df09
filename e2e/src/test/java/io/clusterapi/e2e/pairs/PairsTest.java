package io.clusterapi.e2e.pairs;

import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.SimulatedRun;
import io.clusterapi.e2e.stack.Stack;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every ordered pair of actions on one cluster. The second begins while the first runs. The seed
 * chooses that moment, a class or none, a pool, a hold, crashes and each {@link Habit}. {@code
 * capi.simulation.only} is a pattern for the pairs, such as {@code ROTATE,.*}. {@code
 * capi.simulation.triples} asks for runs of three actions instead, each with a seed of its own.
 */
@Tag("ci")
@Tag("simulated")
class PairsTest {
  private static final List<Action> ALL = List.of(Action.values());
  private static final int SHARES = 8;
  private static final String ONLY = System.getProperty("capi.simulation.only", ".*");

  static Stream<Arguments> stories() {
    int triples = Integer.getInteger("capi.simulation.triples", 0);
    return triples == 0
        ? pairs().map(pair -> Arguments.of(pair, Settings.turningSeed()))
        : LongStream.range(0, triples)
            .map(run -> Settings.seed() + run)
            .filter(seed -> name(chooseThree(seed)).matches(ONLY))
            .mapToObj(seed -> Arguments.of(chooseThree(seed), seed));
  }

  private static Stream<List<Action>> pairs() {
    return ALL.stream()
        .flatMap(first -> ALL.stream().map(second -> List.of(first, second)))
        .filter(pair -> isInShare(pair) && name(pair).matches(ONLY));
  }

  private static List<Action> chooseThree(long seed) {
    return new SplittableRandom(seed).ints(3, 0, ALL.size()).mapToObj(ALL::get).toList();
  }

  /** In a share, each action comes first and second at least once. Eight shares have all pairs. */
  private static boolean isInShare(List<Action> pair) {
    int own = pair.get(0).ordinal() + pair.get(1).ordinal();
    return (Integer.getInteger("capi.simulation.share", own) - own) % SHARES == 0;
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("stories")
  void allActionsEndAndTheInvariantsHold(List<Action> actions, long seed) throws Throwable {
    Random random = new Random(new SplittableRandom(seed + name(actions).hashCode()).nextLong());
    Site.Shape shape = Site.Shape.choose(random);
    System.out.println(name(actions) + " on " + shape);
    try (SimulatedRun simulation = new SimulatedRun(name(actions), seed)) {
      simulation.inside(() -> {
        Stack stack = Stack.start(simulation.folder(), List.of("aws"), Map.of());
        try (Site site = new Site(stack, shape, simulation.folder())) {
          new Story(site, random).run(actions);
        }
        return null;
      });
    }
  }

  private static String name(List<Action> actions) {
    return String.join(",", actions.stream().map(Action::name).toList());
  }
}
