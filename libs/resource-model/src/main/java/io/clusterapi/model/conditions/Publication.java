package io.clusterapi.model.conditions;

/** The condition {@code Published}. An object has it only while its records are too large. */
public final class Publication {
  public static final String TYPE = "Published";

  /** A user's controller may set a condition of the same type, with other reasons. */
  public static final String TOO_LARGE = "RecordTooLarge";

  private Publication() {}
}
