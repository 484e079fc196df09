// Sums up a cluster for the fleet. It reads the Cluster, so the fleet needs no list of Machines.
import { isFault, isOverdue } from "./faults.js";
import { compareText, condition, isDeleting, isPaused, isTrue, unmet } from "./objects.js";
import { OWNERS } from "./providers.js";
import { toPlace } from "./rollouts.js";
import { cause } from "./words.js";

/** @typedef {"bad" | "warn" | "busy" | "idle" | "good"} Tone */
/** @typedef {{ready: number, desired: number, upToDate: number, present: number}} Counts */
/**
 * @typedef {object} Summary
 * @property {string} id namespace/name
 * @property {string} order sorts like the id with its numbers by value, and much faster than a collator
 * @property {keyof HEALTH} health
 * @property {string} problem the cause of bad health, or the step of a creation
 * @property {string} activity what is changing; apart from health, as a healthy cluster may change
 * @property {Counts} machines
 * @property {import("./rollouts.js").Place} rollout
 * @property {string} words all that a search looks at, in lower case
 */

export const HEALTH = {
  failing: { title: "Failing", tone: "bad" },
  degraded: { title: "Degraded", tone: "warn" },
  creating: { title: "Creating", tone: "busy" },
  deleting: { title: "Deleting", tone: "busy" },
  paused: { title: "Paused", tone: "idle" },
  ready: { title: "Ready", tone: "good" },
};

const PROVIDERS = new Map([["VSphere", "vSphere"], ["Maas", "MAAS"], ["Dev", "Docker"]]);

/** The provider's name, from the kind of an infrastructure cluster or of its template. */
export function providerOf(kind = "") {
  const owner = OWNERS.get(kind);
  const name = owner && kind.toLowerCase().startsWith(owner) ? kind.slice(0, owner.length) : kind.replace(/(Managed)?Cluster(Template)?$/, "");
  return PROVIDERS.get(name) ?? name;
}

/** A version without the build that a distribution appends. */
const releaseOf = (version) => version.split(/[-+]/)[0];

/** @returns {Counts} */
function countMachines(...parts) {
  const sum = (field) => parts.reduce((total, part) => total + (part?.[field] ?? 0), 0);
  return { ready: sum("readyReplicas"), desired: sum("desiredReplicas"), upToDate: sum("upToDateReplicas"), present: sum("replicas") };
}

/** True until the Cluster has been available for the first time. */
function isNew(cluster) {
  if (isTrue(cluster, "Available")) return false;
  const initialized = condition(cluster, "ControlPlaneInitialized");
  if (initialized?.status !== "True") return true;
  return !(Date.parse(condition(cluster, "Available")?.lastTransitionTime) > Date.parse(initialized.lastTransitionTime));
}

function judge(cluster, now) {
  const verdict = (health, found) => ({ health, problem: cause(found?.message) });
  const first = (...types) => types.map((type) => unmet(cluster, type)).filter(Boolean);
  if (isDeleting(cluster)) return verdict("deleting", condition(cluster, "Deleting"));
  if (isPaused(cluster)) return verdict("paused");
  const basics = first("TopologyReconciled", "InfrastructureReady", "ControlPlaneInitialized", "ControlPlaneAvailable");
  const machines = first("ControlPlaneMachinesReady", "WorkerMachinesReady");
  const fault = basics.find(isFault) ?? unmet(cluster, "FaultFree");
  if (isNew(cluster)) {
    const stuck = fault || isOverdue(cluster.metadata.creationTimestamp, now);
    return verdict(stuck ? "failing" : "creating", fault ?? [...basics, ...machines].find((found) => found.message));
  }
  const [down] = first("ControlPlaneAvailable", "RemoteConnectionProbe");
  if (down) return verdict("failing", down);
  if (fault) return verdict("degraded", fault);
  if (isTrue(cluster, "Remediating")) return verdict("degraded", condition(cluster, "Remediating"));
  // New workers make a Cluster unavailable for a while. That is a change, and no trouble unless it lasts.
  const slow = isTrue(cluster, "RollingOut") ? [] : machines;
  const stuck = [...slow, ...first("Available")].find((found) => isOverdue(found.lastTransitionTime, now));
  return stuck ? verdict("degraded", stuck) : verdict("ready");
}

function activityOf(cluster, upgrading) {
  if (isDeleting(cluster) || isPaused(cluster) || isNew(cluster)) return "";
  if (upgrading || isTrue(cluster, "RollingOut")) {
    const verb = upgrading ? "Upgrading" : "Rolling out";
    const parts = [["the control plane", cluster.status.controlPlane], ["workers", cluster.status.workers]];
    const [name, part] = parts.find(([, found]) => found?.upToDateReplicas < Math.max(found?.desiredReplicas, found?.replicas ?? 0)) ?? [];
    return part ? `${verb} ${name}, ${Math.min(part.upToDateReplicas, part.desiredReplicas)} of ${part.desiredReplicas}` : verb;
  }
  if (isTrue(cluster, "Remediating")) return "Replacing unhealthy machines";
  if (isTrue(cluster, "ScalingDown")) return "Scaling down";
  return isTrue(cluster, "ScalingUp") ? "Scaling up" : "";
}

/**
 * @param {import("./objects.js").Resource} cluster
 * @param {string} [controlPlaneVersion] a Cluster without a topology names no version itself
 * @param {import("./rollouts.js").ClusterState} [rolloutState]
 * @returns {Summary}
 */
export function summarize(cluster, now, controlPlaneVersion = "", rolloutState = undefined) {
  const { namespace, name, labels = {}, creationTimestamp } = cluster.metadata;
  const { controlPlane, workers } = cluster.status ?? {};
  // Workers are upgraded last, so they have the oldest version of the cluster.
  const running = (workers?.versions ?? []).map((found) => releaseOf(found.version));
  const version = cluster.spec?.topology?.version ?? (controlPlaneVersion || (running.at(-1) ?? ""));
  const rollout = toPlace(rolloutState);
  const leaving = rollout.unfinished ? running.find((found) => compareText(found, releaseOf(version)) < 0) : undefined;
  const upgrading = Boolean(leaving && !rollout.waiting) || unmet(cluster, "TopologyReconciled")?.reason === "ClusterUpgrading";
  const machines = countMachines(controlPlane, workers);
  const verdict = judge(cluster, now);
  const starting = verdict.health === "ready" && machines.ready < machines.desired;
  const unfinished = verdict.health === "ready" && condition(cluster, "Reconciling")?.reason === "Reconciling";
  const summary = {
    id: `${namespace}/${name}`,
    order: `${namespace} ${name}`.replace(/\d+/g, (digits) => digits.padStart(8, "0")),
    namespace,
    name,
    created: creationTimestamp,
    provider: providerOf(cluster.spec?.infrastructureRef?.kind),
    className: cluster.spec?.topology?.classRef?.name ?? "",
    version,
    oldestVersion: leaving ?? version,
    machines,
    rollout,
    ...verdict,
    activity: activityOf(cluster, upgrading) || (starting ? "Waiting for machines" : unfinished ? "Reconciling" : ""),
  };
  const pairs = Object.entries(labels).map(([key, value]) => `${key}=${value}`);
  const stage = rollout.policy ? `stage:${rollout.policy}/${rollout.stage}/` : "stage:none";
  const words = [summary.id, summary.provider, summary.className, version, summary.health, summary.activity, summary.problem, stage, rollout.waiting?.message, ...pairs];
  return { ...summary, words: words.join("\n").toLowerCase() };
}
