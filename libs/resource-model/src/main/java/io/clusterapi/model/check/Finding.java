package io.clusterapi.model.check;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/**
 * One result of a check. Its texts quote no Secret.
 *
 * @param subject one of {@link Subjects}
 * @param field empty if the finding concerns the whole object
 * @param remedy empty if it has passed
 * @param retryable whether a later check may settle an unknown result
 */
public record Finding(
    Result result,
    String subject,
    String kind,
    String name,
    String field,
    String found,
    String remedy,
    boolean retryable) {

  /** The remedy of an unknown result that a later check may settle. */
  public static final String AGAIN = "Run the check again";

  public Finding(
      Result result,
      String subject,
      String kind,
      String name,
      String field,
      String found,
      String remedy) {
    this(result, subject, kind, name, field, found, remedy, false);
  }

  /** The results, from the best to the worst. */
  public enum Result {
    PASSED,
    /** The check could not tell. */
    UNKNOWN,
    FAILED;

    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The same finding at another field. */
  public Finding at(FieldRef other) {
    return new Finding(
        result, subject, other.kind(), other.name(), other.path(), found, remedy, retryable);
  }
}
