// Finds the one thing that a cluster waits for: the deepest cause, and of several the worst and oldest.
import { adviceFor, isFault, isOverdue } from "./faults.js";
import { compareText, condition, follow, isControlPlane, isDeleting, isPaused, keyOf, machineGroups, ofKind, unmet } from "./objects.js";
import { idOf, judgeBy, rolloutObjects } from "./rollouts.js";
import { runningRestore } from "./safeguards.js";
import { stateOf, tellingCondition } from "./state.js";
import { cause, count, isList } from "./words.js";

/**
 * @typedef {object} Wait
 * @property {import("./summary.js").Tone} tone
 * @property {string} text the sentence, without its time and its full stop
 * @property {string} [since]
 * @property {string} [detail] the message of the object
 * @property {string} [advice] what to do
 * @property {string} [subject] the key of the object
 */

const REMOVE_HOOK = "The owner of the hook must remove its annotation.";

/** Advice by the reason of a Machine's condition Deleting. */
const DELETION_ADVICE = new Map([
  ["DrainingNode", "If Pods stay, make room for them elsewhere, or relax their disruption budget."],
  ["WaitingForPreDrainHook", REMOVE_HOOK],
  ["WaitingForPreTerminateHook", REMOVE_HOOK],
]);

const DEFERRED = new Set(["MachineDeploymentsUpgradeDeferred", "MachinePoolsUpgradeDeferred"]);

const nameOf = (object) => `${object.kind} ${object.metadata.name}`;
const others = (list) => (list.length > 1 ? ` (and ${count(list.length - 1, "other")})` : "");

/** A wait for an object, explained by a condition. */
function waitFor(text, object, found) {
  const fault = isFault(found);
  return {
    tone: fault ? "bad" : "busy",
    text,
    subject: object && keyOf(object),
    since: found?.lastTransitionTime,
    detail: found?.message,
    advice: fault ? adviceFor(found) : undefined,
  };
}

/** A wait for the first of these Machines. */
function waitForMachine(list, words) {
  if (list.length === 0) return undefined;
  const { machine, state } = list[0];
  const text = words(nameOf(machine) + others(list), state);
  return { tone: state.tone, text, subject: keyOf(machine), since: state.since, detail: state.message, advice: state.advice };
}

function leaving({ machines }) {
  const list = machines.filter(({ machine }) => isDeleting(machine));
  const wait = waitForMachine(list, (name) => `Waiting for ${name} to be deleted`);
  return wait && { ...wait, advice: DELETION_ADVICE.get(list[0].state.reason) };
}

function paused({ cluster }) {
  if (!isPaused(cluster)) return undefined;
  const since = condition(cluster, "Paused")?.lastTransitionTime;
  return { tone: "idle", text: "Paused", since, advice: "No service changes or repairs this cluster until you resume it." };
}

function deletion(facts) {
  const { cluster, infrastructure } = facts;
  if (!isDeleting(cluster)) return undefined;
  if (infrastructure && isDeleting(infrastructure)) {
    return waitFor(`Waiting for the cloud to delete the parts of ${nameOf(infrastructure)}`, infrastructure, tellingCondition(infrastructure));
  }
  return leaving(facts) ?? waitFor("Waiting for its objects to be deleted", cluster, condition(cluster, "Deleting"));
}

/** The control plane is down on purpose, so the usual advice would mislead. */
function restore({ cluster, objects }) {
  const found = runningRestore(cluster, objects);
  if (!found) return undefined;
  const { tone, message } = stateOf(found, objects);
  const text = `Restoring the snapshot ${found.spec.snapshotName}`;
  return { tone, text, subject: keyOf(found), since: found.metadata.creationTimestamp, detail: message, advice: tone === "bad" ? adviceFor() : undefined };
}

function topology({ cluster }) {
  const found = unmet(cluster, "TopologyReconciled");
  if (!isFault(found) && found?.reason !== "ClusterClassNotReconciled") return undefined;
  return waitFor(`Waiting for ClusterClass ${cluster.spec.topology?.classRef?.name} to be applied`, cluster, found);
}

function unserved({ cluster }) {
  const found = unmet(cluster, "FaultFree");
  return found?.reason === "KindNotServed" ? waitFor("Waiting for a provider", cluster, found) : undefined;
}

function cloud({ cluster, infrastructure }) {
  const found = unmet(cluster, "InfrastructureReady");
  if (!found) return undefined;
  const text = `Waiting for the cloud's parts${infrastructure ? ` of ${nameOf(infrastructure)}` : ""}`;
  return waitFor(text, infrastructure, tellingCondition(infrastructure) ?? found);
}

function connection({ cluster }) {
  const found = unmet(cluster, "RemoteConnectionProbe");
  const initialized = condition(cluster, "ControlPlaneInitialized");
  // The probe of a new cluster is False from the start. A later change means that the connection was lost.
  if (initialized?.status !== "True" || !(Date.parse(found?.lastTransitionTime) > Date.parse(initialized.lastTransitionTime))) return undefined;
  const advice = "Check the control-plane machines, their load balancer and the network. No machine is checked or replaced meanwhile.";
  return { ...waitFor("Waiting for the cluster's API server to answer", cluster, found), tone: "bad", advice };
}

function broken({ machines }) {
  return waitForMachine(machines.filter(({ state }) => state.tone === "bad"), (name) => `Waiting for ${name} to recover or be replaced`);
}

function starting({ machines }) {
  // Workers wait for the control plane, so its Machines come first.
  const list = machines.filter(({ state }) => state.awaited).sort((a, b) => isControlPlane(b.machine) - isControlPlane(a.machine));
  return waitForMachine(list, (name, state) => `${name} waits for ${state.awaited}`);
}

function hold({ cluster, objects }) {
  const { place, policy } = rolloutObjects(cluster, objects);
  if (!place.waiting) return undefined;
  const { state, message } = judgeBy(policy)(idOf(cluster.metadata), place);
  const change = place.version ? `The upgrade to ${place.version}` : `A change of ${count(place.machines, "machine")}`;
  const text = `${change} is ${state === "Skipped" ? "skipped" : "held"}`;
  return { tone: state === "Blocked" ? "warn" : "idle", text, detail: message, advice: "Repairs and scaling go on meanwhile." };
}

function groups({ cluster, objects }) {
  for (const group of machineGroups(cluster, objects)) {
    const state = stateOf(group, objects);
    if (state.tone === "good") continue;
    const advice = state.title === "Paused" ? "Remove its field or annotation \"paused\" to let it go on." : state.advice;
    const text = state.title === "Waiting" || state.tone === "bad" ? `Waiting for ${nameOf(group)}` : `${nameOf(group)} is ${state.title.toLowerCase()}`;
    return { tone: state.tone, text, subject: keyOf(group), since: state.since, detail: state.message, advice };
  }
  return undefined;
}

function rest({ cluster }) {
  const held = unmet(cluster, "TopologyReconciled");
  if (DEFERRED.has(held?.reason)) {
    const advice = "Remove the annotation defer-upgrade or hold-upgrade-sequence from the workers to go on.";
    return { ...waitFor("The upgrade of some workers is deferred", cluster, held), tone: "idle", advice };
  }
  if (held) return waitFor("Waiting for the next step of its topology", cluster, held);
  const available = condition(cluster, "Available");
  return available?.status === "True" ? undefined : waitFor("Waiting to become available", cluster, available);
}

/** @param {Map<string, import("./objects.js").Resource>} objects @returns {Wait} */
export function findWait(cluster, objects, now) {
  const machines = ofKind(objects, "Machine")
    .map((machine) => ({ machine, state: stateOf(machine, objects) }))
    .sort((a, b) => compareText(a.state.since ?? "", b.state.since ?? ""));
  const facts = { cluster, objects, machines, infrastructure: follow(objects, cluster.spec?.infrastructureRef) };
  for (const step of [paused, deletion, restore, topology, unserved, cloud, connection, broken, starting, leaving, hold, groups, rest]) {
    const wait = step(facts);
    if (!wait) continue;
    const detail = wait.tone === "bad" && !isList(wait.detail) ? wait.detail : cause(wait.detail);
    if (wait.tone === "busy" && isOverdue(wait.since, now)) {
      return { ...wait, detail, tone: "warn", advice: wait.advice ?? "This takes unusually long. Open the object, and read its conditions and its history." };
    }
    return { ...wait, detail, advice: wait.advice ?? "You need not do anything." };
  }
  return { tone: "good", text: "Waiting for nothing: the cluster is as declared" };
}
