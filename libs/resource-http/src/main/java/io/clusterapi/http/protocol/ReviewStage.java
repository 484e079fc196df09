package io.clusterapi.http.protocol;

/** The query parameter with which the gateway runs admission around a write (ADR 0031). */
public final class ReviewStage {
  public static final String PARAMETER = "review";

  /** In a dry run: answer the resulting object before defaults and validation. */
  public static final String PREVIEW = "preview";

  /** The object comes from a preview, so its managed fields already record this write. */
  public static final String REVIEWED = "reviewed";

  private ReviewStage() {}
}
