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
  ["KindNotServed", "Run the provider of the kind that the message names, or use another kind."],
  ["InternalError", "Read the log of the service that owns this kind."],
]);

/** A new Cluster has these conditions with the reason InternalError until machine-svc has reported. */
const OF_MACHINES = new Set(["WorkersAvailable", "ControlPlaneMachinesReady", "WorkerMachinesReady", "ControlPlaneMachinesUpToDate", "WorkerMachinesUpToDate"]);

/** A step that takes longer than this counts as stuck. */
const PATIENCE_MILLIS = 15 * 60_000;

/** @param {import("./objects.js").Condition | undefined} found */
export function isFault(found) {
  if (!found || found.status === "True") return false;
  if (found.reason === "InternalError") return !OF_MACHINES.has(found.type);
  // Providers choose their own reasons, so only upstream's way to name them tells the other faults.
  return ADVICE.has(found.reason) || found.severity === "Error" || /(?<!Inspection|Probe)Failed$|Unsupported|Invalid/.test(found.reason ?? "");
}

export const isOverdue = (since, now) => now - Date.parse(since) > PATIENCE_MILLIS;

export const adviceFor = (found) => ADVICE.get(found?.reason) ?? "Correct the cause that the message names.";
