package io.clusterapi.model.usage;

import io.clusterapi.model.Groups;

/** The metadata with which the services show that an object is in use. Users cannot set it. */
public final class UsageMarks {
  /**
   * The annotation that names the users of a deleted object. While it is there, the deletion can be
   * canceled, so a planner removes it with its first irreversible step.
   */
  public static final String USED_BY = Groups.OPERATIONS + "/used-by";

  /** The label of a deleted template that is kept for its users. */
  public static final String RETAINED = Groups.OPERATIONS + "/retained";

  /**
   * On a KubeadmControlPlane: the template of its running spec, unless that is the declared one.
   */
  public static final String RUNNING_TEMPLATE = Groups.OPERATIONS + "/running-template";

  private UsageMarks() {}
}
