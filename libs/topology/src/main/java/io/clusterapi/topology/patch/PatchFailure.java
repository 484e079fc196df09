package io.clusterapi.topology.patch;

/** A patch that cannot be applied to a template. */
public final class PatchFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /**
   * @param patch the name of the patch
   * @param field the wrong field, relative to the patch
   * @param problem names no values, which may be secret
   */
  PatchFailure(String patch, String field, String problem, Throwable cause) {
    super("patch " + patch + ", " + field + ": " + problem, cause);
  }
}
