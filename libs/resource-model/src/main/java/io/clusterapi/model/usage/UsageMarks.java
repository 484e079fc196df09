package io.clusterapi.model.usage;

import io.clusterapi.model.Groups;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The metadata with which the services show that an object is in use. Users cannot set it. */
public final class UsageMarks {
  /**
   * The annotation that names the users of a deleted object. While it is there, the deletion can be
   * canceled, so a planner removes it with its first irreversible step.
   */
  public static final String USED_BY = Groups.OPERATIONS + "/used-by";

  /** With a provider's name, the finalizer that keeps a deleted identity or Secret for it. */
  public static final String HOLD_PREFIX = USED_BY + "-";

  /** The label of a deleted template that is kept for its users. */
  public static final String RETAINED = Groups.OPERATIONS + "/retained";

  /**
   * On a KubeadmControlPlane: the template of its running spec, unless that is the declared one.
   */
  public static final String RUNNING_TEMPLATE = Groups.OPERATIONS + "/running-template";

  /** Where a client-side apply keeps its manifest. */
  public static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

  private UsageMarks() {}

  /**
   * For a planner that decides itself whether a deletion waits. A foreground deletion cannot be
   * canceled, because it has already deleted the dependents.
   *
   * @param user what needs the object; empty once the deletion proceeds
   */
  public static void setWaiting(ObjectMeta deleted, Optional<String> user) {
    Map<String, String> annotations =
        new LinkedHashMap<>(Objects.requireNonNullElse(deleted.getAnnotations(), Map.of()));
    boolean waits = user.isPresent() && !deleted.getFinalizers().contains("foregroundDeletion");
    if (waits == annotations.containsKey(USED_BY)) {
      return;
    }
    if (waits) {
      annotations.put(USED_BY, user.get());
      annotations.computeIfPresent(LAST_APPLIED, (_, manifest) -> outdate(manifest));
    } else {
      annotations.remove(USED_BY);
    }
    deleted.setAnnotations(annotations);
  }

  /** kubectl apply sends nothing while this text equals its manifest. The result is valid JSON. */
  public static String outdate(String lastApplied) {
    return lastApplied + " ";
  }
}
