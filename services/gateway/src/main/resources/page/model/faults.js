// Tells faults from ordinary waiting, for the colours of the tree and the fleet.
// The gateway makes reasons.js from the catalogue of reasons.
import { FAULT_SUFFIX, IS_FAULT } from "./reasons.js";

/** A new Cluster has these conditions with the reason InternalError until machine-svc has reported. */
const OF_MACHINES = new Set(["WorkersAvailable", "ControlPlaneMachinesReady", "WorkerMachinesReady", "ControlPlaneMachinesUpToDate", "WorkerMachinesUpToDate"]);

/** A step that takes longer than this counts as stuck. */
const PATIENCE_MILLIS = 15 * 60_000;

/** @param {import("./objects.js").Condition | undefined} found */
export function isFault(found) {
  if (!found || found.status === "True") return false;
  if (found.reason === "InternalError") return !OF_MACHINES.has(found.type);
  // A provider may delete a part on purpose.
  if (found.reason === "Deleted" && found.severity === "Info") return false;
  const reason = found.reason ?? "";
  return found.severity === "Error" || (IS_FAULT.get(reason) ?? (found.status === "False" && reason.endsWith(FAULT_SUFFIX)));
}

export const isOverdue = (since, now) => now - Date.parse(since) > PATIENCE_MILLIS;
