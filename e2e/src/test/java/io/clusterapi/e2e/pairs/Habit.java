package io.clusterapi.e2e.pairs;

import java.util.EnumSet;
import java.util.Random;
import java.util.Set;

/** The bad habits that a seed can give the user. */
enum Habit {
  /** Runs the command of each finished restore, undo, rotation and move once more. */
  REPEATS,
  /** Deletes each order halfway, and orders it again if that has called it off. */
  DELETES_ORDERS,
  /** Begins with a {@link BrokenEdit}. */
  BREAKS_THE_BOOT;

  /** {@code capi.simulation.habits} is a pattern that replaces the seed's choice. */
  static Set<Habit> choose(Random random) {
    String asked = System.getProperty("capi.simulation.habits");
    Set<Habit> habits = EnumSet.noneOf(Habit.class);
    for (Habit habit : values()) {
      boolean chosen = random.nextInt(3) == 0;
      if (asked == null ? chosen : habit.name().matches(asked)) {
        habits.add(habit);
      }
    }
    return habits;
  }
}
