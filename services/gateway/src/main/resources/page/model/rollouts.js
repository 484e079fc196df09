// Reads where clusters and stages stand in a rollout, and makes the annotations that steer it.
import { condition, isTrue, ofKind, OPERATIONS, selects } from "./objects.js";

/**
 * @typedef {object} Place a cluster's place in a rollout
 * @property {string} [policy] namespace/name, if exactly one policy governs it
 * @property {string} [stage]
 * @property {keyof CLUSTER_STATES} state
 * @property {string} change the id of the pending change, or else of the last one
 * @property {number} machines
 * @property {string} [version] the target of an upgrade
 * @property {{reason: string, message: string, until?: string}} [waiting]
 */

const PAUSED = `${OPERATIONS}/paused`;
const SKIP = `${OPERATIONS}/skip`;

/** In the order in which a stage lists its clusters. */
export const CLUSTER_STATES = {
  Failed: { title: "Failed", tone: "bad" },
  Unhealthy: { title: "Unhealthy", tone: "warn" },
  Blocked: { title: "Blocked", tone: "warn" },
  Rolling: { title: "Rolling", tone: "busy" },
  Checking: { title: "Checking", tone: "busy" },
  Skipped: { title: "Skipped", tone: "idle" },
  Held: { title: "Held", tone: "idle" },
  UpToDate: { title: "Up to date", tone: "good" },
};
const RANKS = Object.fromEntries(Object.keys(CLUSTER_STATES).map((state, rank) => [state, rank]));
const PROBLEM_STATES = { DeadlineExceeded: "Failed", GateFailed: "Unhealthy" };

export const idOf = ({ namespace, name }) => `${namespace}/${name}`;

function readAnnotation(cluster, name) {
  try {
    return JSON.parse(cluster.metadata.annotations?.[`${OPERATIONS}/${name}`] ?? "{}") ?? {};
  } catch {
    return {}; // An older release has let a user write it.
  }
}

/** @returns {Place} */
export function placeInRollout(cluster) {
  const { change, waiting } = readAnnotation(cluster, "rollout-state");
  const member = readAnnotation(cluster, "rollout-stage");
  const stages = Object.entries(member.stages ?? {});
  const [policy, stage] = stages.length === 1 ? stages[0] : [];
  const outdated = ["ControlPlaneMachinesUpToDate", "WorkerMachinesUpToDate"].some((type) => condition(cluster, type)?.status === "False");
  let state = change || outdated || member.phase === "Rolling" || isTrue(cluster, "RollingOut") ? "Rolling" : "UpToDate";
  if (state === "UpToDate" && condition(cluster, "TopologyReconciled")?.reason === "ReconcileFailed") state = "Blocked";
  if (waiting) state = ["Checking", "Blocked"].includes(member.phase) ? member.phase : "Held";
  return { policy, stage, state, waiting, change: change?.id ?? member.change ?? "", machines: change?.machines ?? 0, version: change?.version };
}

export const isPolicyPaused = (policy) => policy.metadata.annotations?.[PAUSED] === "true";

/** @returns {{tone: import("./summary.js").Tone, title: string, message: string}} */
export function policyState(policy) {
  const message = ["Ready", "GatesKnown"].map((type) => condition(policy, type)?.message).filter(Boolean).join(". Warning: ");
  const state = (tone, title) => ({ tone, title, message });
  if (isTrue(policy, "Stalled")) return state("bad", "Stopped");
  if (isPolicyPaused(policy)) return state("idle", "Paused");
  if (isTrue(policy, "Ready")) return state("good", "Complete");
  return policy.status?.stages?.some(({ phase }) => phase === "AwaitingApproval") ? state("warn", "Awaiting approval") : state("busy", "In progress");
}

/** The name of the stage whose message the policy's own message repeats, if any. */
export function describedStage(policy) {
  const reason = condition(policy, "Ready")?.reason;
  if (reason === "RolloutFailed") return policy.status.stages?.find(({ phase }) => phase === "Failed")?.name;
  return reason === "Paused" || reason === "Enrolling" ? undefined : policy.status?.currentStage;
}

const skipsOf = ({ metadata }) =>
  (metadata.annotations?.[SKIP] ?? "").split(",").map((entry) => entry.trim()).filter(Boolean).map((entry) => (entry.includes("/") ? entry : `${metadata.namespace}/${entry}`));

/** Returns a function that adds what only the policy knows of a cluster: a skip or a problem. */
export function judgeBy(policy) {
  const skips = new Set(policy ? skipsOf(policy) : []);
  const problems = new Map(policy?.status?.problems?.map((problem) => [idOf(problem), problem]));
  return (id, { state, change, waiting }) => {
    if (skips.has(id) || skips.has(`${id}=${change}`)) return { state: "Skipped", message: "no stage waits for it" };
    const problem = problems.get(id);
    return problem ? { state: PROBLEM_STATES[problem.reason] ?? "Blocked", message: problem.message } : { state, message: waiting?.message ?? "" };
  };
}

/** Sorts the fleet into the stages of its policies. `others` are in none of them. @param {import("./summary.js").Summary[]} rows */
export function arrangeRollouts(policies, rows) {
  const known = new Set(policies.flatMap((policy) => policy.spec.stages.map(({ name }) => `${idOf(policy.metadata)} ${name}`)));
  const groups = Map.groupBy(rows, ({ rollout: { policy, stage } }) => (known.has(`${policy} ${stage}`) ? `${policy} ${stage}` : ""));
  const membersOf = (key, judge) => (groups.get(key) ?? [])
    .map((row) => ({ row, ...judge(row.id, row.rollout) }))
    .sort((a, b) => RANKS[a.state] - RANKS[b.state] || (a.row.order < b.row.order ? -1 : 1));
  const stagesOf = (policy, judge) => policy.spec.stages.map((spec) => ({
    spec,
    status: policy.status?.stages?.find(({ name }) => name === spec.name) ?? {},
    members: membersOf(`${idOf(policy.metadata)} ${spec.name}`, judge),
  }));
  return { rollouts: policies.map((policy) => ({ policy, stages: stagesOf(policy, judgeBy(policy)) })), others: membersOf("", judgeBy()) };
}

/** The policy, the windows and the pre-flights of a cluster. */
export function rolloutObjects(cluster, objects) {
  const place = placeInRollout(cluster);
  return {
    place,
    policy: ofKind(objects, "RolloutPolicy").find(({ metadata }) => idOf(metadata) === place.policy),
    windows: ofKind(objects, "MaintenanceWindow").filter(({ spec }) => selects(spec.clusterSelector, cluster)),
    // An automatic check has an owner, and matters only until its change has ended.
    checks: ofKind(objects, "UpgradeCheck").filter(({ metadata }) => place.state !== "UpToDate" || !metadata.ownerReferences?.length),
  };
}

// Each of these returns a function from the stored policy to the annotations to write. Null removes one.

export const pausing = (paused) => () => ({ [PAUSED]: paused ? "true" : null });

/** Approves the changes that the user has seen, and no later ones. */
export const approving = ({ name, changeToApprove }) => (policy) => {
  if (policy.status.stages.find((stage) => stage.name === name)?.changeToApprove !== changeToApprove) {
    throw new Error(`The pending edits in stage ${name} have changed since you reviewed them. Nothing was approved.`);
  }
  return { [`approve.${OPERATIONS}/${name}`]: changeToApprove };
};

/** A skip ends at the cluster's next change. */
export const skipping = (id, change, skipped) => (policy) => {
  const entries = skipsOf(policy).filter((entry) => entry.split("=")[0] !== id);
  if (skipped) entries.push(change ? `${id}=${change}` : id);
  return { [SKIP]: entries.join(",") || null };
};
