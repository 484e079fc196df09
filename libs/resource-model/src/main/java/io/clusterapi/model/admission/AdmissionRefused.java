package io.clusterapi.model.admission;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.manifest.Excerpt;
import io.clusterapi.model.manifest.TreeSize;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.model.schema.FieldErrors;
import java.util.List;

/** The refusal of an object. Its message quotes no value; its {@linkplain #answer answer} does. */
public final class AdmissionRefused extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final int LONGEST_NAME = 300;

  /** Finding one path of another version converts the whole object several times. */
  private static final int CONVERTED_VALUES = 50_000;

  /** Reasons of a Kubernetes Status, with their HTTP status codes. */
  public enum Reason {
    /** The object contains unknown fields, so it cannot be read as its kind. */
    BAD_REQUEST("BadRequest", 400),
    /** The object can be read but contains an invalid value. */
    INVALID("Invalid", 422);

    private final String text;
    private final int code;

    Reason(String text, int code) {
      this.text = text;
      this.code = code;
    }

    /** The {@code reason} of a Kubernetes Status. */
    public String text() {
      return text;
    }

    /** HTTP status code. */
    public int code() {
      return code;
    }
  }

  private final transient Kind kind;
  private final String version;
  private final String name;
  private final Reason reason;
  private final transient List<FieldError> errors;

  public AdmissionRefused(Kind kind, String name, Reason reason, List<FieldError> errors) {
    this(
        kind,
        kind.storageVersion(),
        Excerpt.of(name, LONGEST_NAME),
        reason,
        first(errors, FieldErrors.MOST));
  }

  private static List<FieldError> first(List<FieldError> errors, int most) {
    FieldErrors first = new FieldErrors(most);
    first.addAll(errors);
    return first;
  }

  private AdmissionRefused(
      Kind kind, String version, String name, Reason reason, List<FieldError> errors) {
    // No stack trace: the failure concerns the object and not the program, and many invalid objects
    // may arrive at once.
    super(
        message(kind, version, name, reason, errors.stream().map(FieldError::toString).toList()),
        null,
        false,
        false);
    this.kind = kind;
    this.version = version;
    this.name = name;
    this.reason = reason;
    this.errors = List.copyOf(errors);
  }

  /**
   * The same refusal for a client that sent another version, with that version's field names.
   *
   * @param object the refused object, in the storage version
   */
  public AdmissionRefused in(String sentVersion, ObjectNode object) {
    if (sentVersion.equals(version)) {
      return this;
    }
    String apiVersion = kind.apiVersion(sentVersion);
    int affordable = (int) Math.max(1, CONVERTED_VALUES / TreeSize.of(object).values());
    return new AdmissionRefused(
        kind,
        sentVersion,
        name,
        reason,
        first(errors, affordable).stream()
            .map(error -> error.at(Conversion.path(object, apiVersion, error.path())))
            .distinct()
            .toList());
  }

  public Kind kind() {
    return kind;
  }

  /** Name of the object, empty when it has none. */
  public String name() {
    return name;
  }

  public Reason reason() {
    return reason;
  }

  public List<FieldError> errors() {
    return errors;
  }

  /** The message with the invalid values, for the user who sent the object. */
  public String answer() {
    return message(kind, version, name, reason, errors.stream().map(FieldError::answer).toList());
  }

  private static String message(
      Kind kind, String version, String name, Reason reason, List<String> errors) {
    String all = String.join(", ", errors);
    if (reason == Reason.BAD_REQUEST) {
      return kind.kind()
          + " in version \""
          + version
          + "\" cannot be handled as a "
          + kind.kind()
          + ": strict decoding error: "
          + all;
    }
    return kind + " \"" + name + "\" is invalid: " + (errors.size() == 1 ? all : "[" + all + "]");
  }
}
