package io.clusterapi.model.runtime;

import java.util.List;
import java.util.Map;

/** The annotations of updates in place (ADR 0062). */
public final class InPlaceMarks {
  /** Upstream's mark on a Machine, its infrastructure machine and its bootstrap configuration. */
  public static final String IN_PROGRESS =
      "in-place-updates.internal.cluster.x-k8s.io/update-in-progress";

  /** Upstream's list of the hooks that an object owes, separated by commas. */
  public static final String PENDING_HOOKS = "runtime.cluster.x-k8s.io/pending-hooks";

  /** On a Cluster that has handlers of updates: {@code EXTENSIONCONFIG/REVISION}. */
  public static final String UPDATER = "capi.clusterapi.io/in-place-updater";

  /** On a MachineSet that has handed Machines to a newer set. It stays until they are updated. */
  public static final String HANDED_OVER = "capi.clusterapi.io/machines-handed-over";

  /** On a worker during an update that, by its extension, does not affect availability. */
  public static final String KEEPS_AVAILABILITY = "capi.clusterapi.io/update-keeps-availability";

  /** On a Machine whose last update has ended with the status CompletedButDirty. */
  public static final String DIRTY = "capi.clusterapi.io/update-dirty";

  public static final String UPDATE_HOOK = "UpdateMachine";

  /** Upstream's message in the conditions Updating and UpToDate. */
  public static final String MESSAGE = "In-place update in progress";

  private InPlaceMarks() {}

  /** Whether the Machine with these annotations is in any step of an update. */
  public static boolean isUpdating(Map<String, String> annotations) {
    return annotations.containsKey(IN_PROGRESS) || isHookPending(annotations);
  }

  /** Whether the Machine counts as unavailable because of an update. */
  public static boolean isDisrupted(Map<String, String> annotations) {
    return isUpdating(annotations) && !annotations.containsKey(KEEPS_AVAILABILITY);
  }

  public static boolean isHookPending(Map<String, String> annotations) {
    String hooks = annotations.get(PENDING_HOOKS);
    return hooks != null && List.of(hooks.split(",", -1)).contains(UPDATE_HOOK);
  }
}
