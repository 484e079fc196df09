// Tells faults from ordinary waiting, for the colours of the tree and the fleet.

/** The reasons of conditions that waiting alone may not end. */
const FAULTS = new Set([
  "CredentialsRefused", "Unauthorized", "QuotaExceeded", "InsufficientCapacity", "InvalidRequest", "NotSupported", "InstanceTerminated", "InstanceStopped",
  "NodeDeleted", "ClusterClassMissing", "KindNotServed",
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
  return FAULTS.has(found.reason) || found.severity === "Error" || /(?<!Inspection|Probe)Failed$|Unsupported|Invalid/.test(found.reason ?? "");
}

export const isOverdue = (since, now) => now - Date.parse(since) > PATIENCE_MILLIS;
