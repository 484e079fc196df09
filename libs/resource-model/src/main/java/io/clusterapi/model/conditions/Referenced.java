package io.clusterapi.model.conditions;

import io.fabric8.kubernetes.api.model.Condition;

/** Conditions about a referenced object that does not exist. */
public final class Referenced {
  public static final String DELETED = "ObjectDeleted";
  public static final String DOES_NOT_EXIST = "ObjectDoesNotExist";

  private Referenced() {}

  /**
   * The condition False with its explanation.
   *
   * @param kind kind of the missing object
   * @param existed whether it existed before
   * @param owner kind of the referring object; null when that one is being deleted itself
   */
  public static Condition missing(String type, String kind, boolean existed, String owner) {
    if (!existed) {
      return Conditions.of(type, false, DOES_NOT_EXIST, kind + " does not exist");
    }
    return Conditions.of(
        type,
        false,
        DELETED,
        kind
            + " has been deleted"
            + (owner == null ? "" : " while the " + owner + " still exists"));
  }

  /** Whether the condition says that the referenced object does not exist. */
  public static boolean isMissing(Condition condition) {
    return DELETED.equals(condition.getReason()) || DOES_NOT_EXIST.equals(condition.getReason());
  }
}
