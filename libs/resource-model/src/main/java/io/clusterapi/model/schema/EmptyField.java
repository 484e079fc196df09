package io.clusterapi.model.schema;

/**
 * An optional field whose value is {@code ""}, {@code []}, a refused {@code 0}, or an object whose
 * fields are all empty or false.
 *
 * @param path without indices, such as {@code spec.network.subnets.tags}
 */
public record EmptyField(String path, Verdict verdict) {
  /** What the schema says of the value. */
  public enum Verdict {
    /** It is a valid string, list or map. */
    VALID,
    /** It is an object with named fields. Such an object often switches a feature on. */
    VALID_OBJECT,
    /** The list or object needs at least one entry. */
    TOO_SMALL,
    /** The schema refuses {@code ""} or {@code 0}, which Go writes for an unset field. */
    ZERO,
    /** The value breaks another rule, or the schema lacks the field. */
    REFUSED
  }
}
