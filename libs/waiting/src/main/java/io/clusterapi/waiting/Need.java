package io.clusterapi.waiting;

/** What must happen before a {@link Wait} ends. */
public enum Need {
  /** The cluster is as declared. */
  Nothing,
  /** The work goes on by itself. */
  Time,
  /** Something has failed, and the next try may succeed. */
  Retry,
  /** A rule or a person holds the work on purpose. */
  Release,
  /** Something is broken, and waiting alone may not end that. */
  Repair
}
