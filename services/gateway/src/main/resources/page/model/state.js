// Judges one object by its conditions. Only Machines have rules of their own, so new kinds need no code.
import { isFault } from "./faults.js";
import { condition, conditionsOf, follow, isActivity, isDeleting, isOperation, isPaused, isTrue, SNAPSHOTS_CURRENT, unmet } from "./objects.js";
import { spaced } from "./words.js";

/**
 * @typedef {object} State
 * @property {import("./summary.js").Tone} tone
 * @property {string} title a word or two
 * @property {string} message the object's own explanation
 * @property {string} [reason]
 * @property {string} [since]
 */

export const TONES = ["bad", "warn", "busy", "idle", "good"];

const state = (tone, title, found, more) => ({ tone, title, message: found?.message ?? "", reason: found?.reason, since: found?.lastTransitionTime, ...more });

/** The tree shows the fault of a Machine on that Machine, and not on its owners. */
const isOwnFault = (found) => isFault(found) && !["MachineHasFault", "CloudResourceHasFault"].includes(found.reason);

/** The unmet condition that says most: a fault before a wait, and a single step before the sum `Ready`. */
function tellingCondition(object) {
  const open = conditionsOf(object).filter((found) => found.status !== "True" && !isActivity(found) && found.type !== SNAPSHOTS_CURRENT);
  const steps = [...open.filter((found) => found.type !== "Ready"), ...open];
  return steps.find(isOwnFault) ?? steps.find((found) => found.message) ?? steps[0];
}

function deleting(object) {
  const found = condition(object, "Deleting") ?? unmet(object, "Ready");
  return state("busy", "Deleting", found, { since: object.metadata.deletionTimestamp });
}

/** @returns {State} */
function machineState(machine, objects) {
  if (isDeleting(machine)) return deleting(machine);
  const check = condition(machine, "HealthCheckSucceeded");
  if (check?.status === "False") return state("bad", "Unhealthy", check);
  const host = unmet(machine, "InfrastructureReady");
  const hostStep = host && tellingCondition(follow(objects, machine.spec?.infrastructureRef));
  const bootstrap = unmet(machine, "BootstrapConfigReady");
  const node = unmet(machine, "NodeReady");
  const fault = [host, hostStep, bootstrap, node?.status === "False" && node].find(isFault) ?? (machine.status?.nodeRef ? undefined : unmet(machine, "FaultFree"));
  if (fault) return state("bad", "Failed", fault);
  if (isTrue(machine, "Ready")) {
    if (unmet(machine, "FaultFree")) return state("bad", "Failed", unmet(machine, "FaultFree"));
    const outdated = condition(machine, "UpToDate");
    return outdated?.status === "False" ? state("idle", "Outdated", outdated) : state("good", "Ready", condition(machine, "Ready"));
  }
  const since = machine.metadata.creationTimestamp;
  if (!machine.status?.nodeRef) {
    if (bootstrap || !machine.status?.conditions) return state("busy", "Pending", bootstrap, { since });
    if (host) return state("busy", "Provisioning", hostStep ?? host, { since });
    return state("busy", "Booting", unmet(machine, "NodeHealthy"), { since });
  }
  const problem = host ?? node ?? unmet(machine, "NodeHealthy") ?? unmet(machine, "Ready");
  return state(host || isFault(problem) ? "bad" : "busy", "Not ready", problem);
}

function operationState(object) {
  if (isTrue(object, "Stalled")) return state("bad", "Stalled", condition(object, "Stalled"));
  const ready = condition(object, "Ready");
  return ready?.status === "True" ? state("good", "Ready", ready) : state("busy", "In progress", ready);
}

/** @param {Map<string, import("./objects.js").Resource>} objects @returns {State} */
export function stateOf(object, objects) {
  if (object.kind === "Machine") return machineState(object, objects);
  if (isDeleting(object)) return deleting(object);
  if (isOperation(object)) return operationState(object);
  if (isPaused(object)) return state("idle", "Paused", condition(object, "Paused"));
  const step = tellingCondition(object);
  if (isOwnFault(step)) return state("bad", "Failed", step);
  const blocked = unmet(object, "RemediationAllowed");
  if (blocked) return state("warn", "Blocked", blocked);
  const activity = ["Remediating", "RollingOut", "ScalingUp", "ScalingDown"].find((type) => isTrue(object, type));
  if (activity) return state("busy", spaced(activity), condition(object, activity));
  const main = ["Available", "Ready", "MachinesReady", "RemediationAllowed"].map((type) => condition(object, type)).find(Boolean);
  const rollout = condition(object, "RollingOut");
  if (main?.status === "True" && rollout?.reason === "RolloutHeld") return state("idle", "Held", rollout);
  if (main?.status === "True" && isTrue(object, "Reconciling")) return state("busy", "Reconciling", condition(object, "Reconciling"));
  if (main?.status === "True" || (!main && (object.status?.ready || object.status?.initialization?.provisioned))) {
    return state("good", main?.type === "RemediationAllowed" ? "Watching" : "Ready", main);
  }
  return state("busy", "Waiting", main?.type === "Ready" ? step : (main ?? step));
}
