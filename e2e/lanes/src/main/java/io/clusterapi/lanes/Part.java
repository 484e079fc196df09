package io.clusterapi.lanes;

import java.util.List;
import java.util.stream.Stream;

/**
 * One command that runs tests, or prepares them.
 *
 * @param classes the test classes that must appear in its reports
 * @param optional whether a run may pass although its deadline stopped this part
 */
record Part(
    String name, List<String> command, List<String> classes, Needs needs, boolean optional) {

  Part(String name, List<String> command, List<String> classes, Needs needs) {
    this(name, command, classes, needs, false);
  }

  /** The same part with further options for Maven. */
  Part with(String... options) {
    List<String> longer = Stream.concat(command.stream(), Stream.of(options)).toList();
    return new Part(name, longer, classes, needs, optional);
  }

  Part asOptional() {
    return new Part(name, command, classes, needs, true);
  }

  /** The share of the machine that a part needs. */
  enum Needs {
    /** A simulation has its own time, so it can wait for the processor without harm. */
    IDLE_TIME(0),
    ONE_WORKER(1),
    ALL_WORKERS(Workers.COUNT);

    final int workers;

    Needs(int workers) {
      this.workers = workers;
    }

    static Needs aloneIf(boolean alone) {
      return alone ? ALL_WORKERS : ONE_WORKER;
    }
  }
}
