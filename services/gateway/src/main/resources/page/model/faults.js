// Tells faults from ordinary waiting, and knows what a user can do about each.

const CORRECT_REQUEST = "Correct the field that the message names. For a machine, change its template.";

/** Advice by the reason of a condition. Every reason in here is a fault: waiting alone may not end it. */
const ADVICE = new Map([
  ["Unauthorized", "Check the provider's credentials and their permissions. The provider tries again by itself."],
  ["QuotaExceeded", "Raise the quota of the cloud account, or free some of it. The provider tries again by itself."],
  ["InsufficientCapacity", "Wait for the cloud, or choose another machine type or failure domain."],
  ["InvalidRequest", CORRECT_REQUEST],
  ["InstanceProvisionFailed", CORRECT_REQUEST],
  ["NotSupported", CORRECT_REQUEST],
  ["BootstrapFailed", "Correct the failed step in the bootstrap configuration, then delete the Machine."],
  ["InstanceTerminated", "Delete the Machine, so that its owner replaces it."],
  ["InstanceStopped", "Start the host in the cloud, or delete the Machine."],
  ["NodeDeleted", "Delete the Machine, so that its owner replaces it."],
  ["ReconcileFailed", "Correct the variable or the patch that the message names."],
  ["ClusterClassMissing", "Create the ClusterClass, or name another."],
  ["InternalError", "Read the log of the service that owns this kind."],
]);

/** A step that takes longer than this counts as stuck. */
const PATIENCE_MILLIS = 15 * 60_000;

/** @param {import("./objects.js").Condition | undefined} found */
export function isFault(found) {
  if (!found || found.status === "True") return false;
  // A new Cluster has this reason until the other services have reported.
  if (found.reason === "InternalError") return !/not reported/.test(found.message ?? "");
  if (found.message?.startsWith("no provider serves")) return true;
  return ADVICE.has(found.reason) || found.severity === "Error" || /(?<!Inspection|Probe)Failed$|Unsupported|Invalid/.test(found.reason ?? "");
}

export const isOverdue = (since, now) => now - Date.parse(since) > PATIENCE_MILLIS;

export const adviceFor = (found) => ADVICE.get(found?.reason) ?? "Correct the cause that the message names.";
