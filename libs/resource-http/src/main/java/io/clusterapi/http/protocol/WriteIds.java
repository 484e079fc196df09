package io.clusterapi.http.protocol;

/** The ids by which an owner takes the write of a submitted object only once (ADR 0071). */
public final class WriteIds {
  /** The user of all submissions. Only this user's writes have ids. */
  public static final String USER = "system:capi:manifests";

  /** A write's query parameter: the ids that its commit stores, separated by commas. */
  public static final String PARAMETER = "writeIds";

  /** The status of a write whose id is stored already. Nobody repeats it, unlike a 409. */
  public static final int TAKEN = 412;

  /**
   * The call that stores the ids in {@code take}, and answers those of {@code find} in {@code
   * found}. With {@code use}, it instead registers the {@code content} that a {@code record} gives
   * an {@code id}, and answers its {@code generation}.
   */
  public static final String CALL = "write-ids";

  private WriteIds() {}
}
