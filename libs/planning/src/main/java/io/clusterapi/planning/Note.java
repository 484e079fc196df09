package io.clusterapi.planning;

import java.util.Objects;

/**
 * The reason for an act. It appears on the event stream, in the log, and in the Events that {@code
 * describe} shows.
 *
 * @param reason from the enum of the object's kind
 * @param message one sentence for people; never a secret
 * @param condition the type of the condition whose new status the note reports; else empty
 * @param author who sent the request; null for a service's own action
 */
public record Note(Reason reason, String message, String condition, Author author) {
  /** The user and the field manager of a request. */
  public record Author(String user, String manager) {}

  public Note {
    Objects.requireNonNull(reason, "reason");
    Objects.requireNonNull(message, "message");
  }

  public Note(Reason reason, String message) {
    this(reason, message, "", null);
  }

  /** A note whose message is put together from a format. */
  public static Note of(Reason reason, String format, Object... arguments) {
    return new Note(reason, arguments.length == 0 ? format : format.formatted(arguments));
  }
}
