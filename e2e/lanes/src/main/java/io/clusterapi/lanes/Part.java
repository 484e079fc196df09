package io.clusterapi.lanes;

import java.util.List;

/**
 * One command that runs tests, or prepares them.
 *
 * @param classes the test classes that must appear in its reports
 */
record Part(String name, List<String> command, List<String> classes, Needs needs) {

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
