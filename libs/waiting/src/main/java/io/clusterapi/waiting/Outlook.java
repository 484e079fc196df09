package io.clusterapi.waiting;

/**
 * The promise of a wait that needs only time. A rule states it, and {@link Deadlines} judges it.
 *
 * @param promise null if the wait needs more than time
 * @param command shows the details of a wait that has no steps of its own; else empty
 * @param routine whether the rule knows that the work goes on by itself
 * @param deadline RFC 3339, or empty
 */
record Outlook(Promise promise, String command, boolean routine, String deadline, boolean overdue) {
  static Outlook of(Promise promise) {
    return new Outlook(promise, "", false, "", false);
  }
}
