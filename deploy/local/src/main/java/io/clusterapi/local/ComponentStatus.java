package io.clusterapi.local;

import io.clusterapi.embedded.ProcessRecord;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The state of a component.
 *
 * @param component the component
 * @param condition its state
 * @param record its recorded process, if there is one
 * @param memoryBytes its memory in use, including child processes and its share of common pages; if
 *     the system reports it
 * @param troubles why it is not healthy
 */
public record ComponentStatus(
    Component component,
    Condition condition,
    Optional<ProcessRecord> record,
    OptionalLong memoryBytes,
    List<String> troubles) {

  /** The states of a component. */
  public enum Condition {
    /** It runs and is ready. */
    READY("ready"),
    /** It answers, but cannot do one of its jobs. */
    NOT_HEALTHY("not healthy"),
    /** It runs but does not report that it is ready. */
    NOT_READY("not ready"),
    /** It was started and ended by itself. */
    ENDED("ended"),
    /** It was not started, or it was stopped. */
    STOPPED("stopped");

    private final String words;

    Condition(String words) {
      this.words = words;
    }

    /** The text for users. */
    public String words() {
      return words;
    }
  }

  /** Whether the state needs attention. */
  public boolean isTrouble() {
    return condition != Condition.READY && condition != Condition.STOPPED;
  }
}
