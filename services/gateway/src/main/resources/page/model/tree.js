// Arranges the objects of a cluster as a tree, and its Machines by failure domain.
import { byName, compareText, CORE, follow, isAddon, isControlPlane, isManaged, isOperation, keyOf, label, machineGroups, ofKind, versionOf } from "./objects.js";
// The gateway makes providers.js from the providers' descriptors.
import { MANAGED } from "./providers.js";
import { stateOf, TONES } from "./state.js";

/** @typedef {import("./objects.js").Resource} Resource */
/** @typedef {{key: string, object: Resource, state: import("./state.js").State, children: Node[]}} Node */

const references = ({ spec }) => [
  spec?.infrastructureRef,
  spec?.controlPlaneRef,
  spec?.bootstrap?.configRef,
  spec?.template?.spec?.infrastructureRef,
  spec?.template?.spec?.bootstrap?.configRef,
];

/** The kinds and names that an object refers to, without templates. */
export const referencesOf = (object) => references(object).filter((reference) => reference?.kind && !reference.kind.endsWith("Template"));

/** The kinds whose objects carry the cluster's label, although no object of the cluster refers to them. */
export function attachedKindsOf({ kind, spec }) {
  if (MANAGED.has(kind)) return MANAGED.get(kind).attachedKinds.map((attached) => ({ apiGroup: `infrastructure.${CORE}`, kind: attached }));
  const claims = spec?.network?.devices?.some((device) => device.addressesFromPools?.length > 0);
  return claims ? [{ apiGroup: `ipam.${CORE}`, kind: "IPAddressClaim" }] : [];
}

const isOfPool = (object) => object.kind === "Machine" && label(object, `${CORE}/pool-name`) !== undefined;
const isSpentSet = (object) => object.kind === "MachineSet" && !object.spec?.replicas && !object.status?.replicas;

/** Maps each object's key to its parent's: the object that refers to it, else its owner. */
function findParents(cluster, objects) {
  const parents = new Map();
  for (const object of objects.values()) {
    const owners = object.metadata.ownerReferences ?? [];
    const fallback = object.kind === "Machine" && isControlPlane(object) ? cluster.spec?.controlPlaneRef : undefined;
    const owner = follow(objects, owners.find((found) => found.controller) ?? owners[0] ?? fallback);
    if (owner) parents.set(keyOf(object), keyOf(owner));
  }
  for (const object of objects.values()) {
    // All Machines of a pool refer to its infrastructure pool, which stays below the MachinePool.
    if (isOfPool(object)) continue;
    for (const reference of referencesOf(object)) parents.set(`${reference.kind}/${reference.name}`, keyOf(object));
  }
  return parents;
}

/** @param {Map<string, Resource>} objects @returns {Node} */
export function buildTree(cluster, objects) {
  const parents = findParents(cluster, objects);
  const children = Map.groupBy(
    [...objects.values()].filter((object) => object.kind !== "Cluster" && !isSpentSet(object) && !isOperation(object) && !object.kind.endsWith("Template")),
    (object) => {
      const parent = objects.get(parents.get(keyOf(object)));
      if (!parent) return keyOf(cluster);
      // The Machines of an emptied MachineSet may still be on their way out.
      return isSpentSet(parent) ? (parents.get(keyOf(parent)) ?? keyOf(cluster)) : keyOf(parent);
    },
  );
  const first = [follow(objects, cluster.spec?.infrastructureRef), ...machineGroups(cluster, objects)];
  const place = ({ object, state }) => {
    if (first.includes(object)) return first.indexOf(object) - first.length;
    if (isAddon(object)) return TONES.length + 1;
    return object.kind === "Machine" ? TONES.indexOf(state.tone) : TONES.length;
  };
  const node = (object) => {
    const below = (children.get(keyOf(object)) ?? []).map(node).sort((a, b) => place(a) - place(b) || byName(a.object, b.object));
    const own = stateOf(object, objects);
    // An owner of something broken is not just waiting.
    const degraded = ["Waiting", "Ready"].includes(own.title) && below.some(({ state }) => state.tone === "bad" || state.title === "Degraded");
    const state = degraded && object.kind !== "Machine" ? { ...own, tone: "warn", title: "Degraded" } : own;
    return { key: keyOf(object), object, state, children: below };
  };
  return node(cluster);
}

export const domainOf = (machine) => machine.status?.failureDomain || machine.spec?.failureDomain || "";

/**
 * The Machines of each failure domain, trouble first. Machines without a domain are under "".
 * @param {(machine: Resource) => string} locate
 */
export function machinesByDomain(cluster, objects, locate = domainOf) {
  const machines = ofKind(objects, "Machine").map((object) => ({ object, state: stateOf(object, objects) }));
  machines.sort((a, b) => TONES.indexOf(a.state.tone) - TONES.indexOf(b.state.tone) || isControlPlane(b.object) - isControlPlane(a.object));
  const found = Map.groupBy(machines, ({ object }) => locate(object));
  const names = new Set([...(cluster.status?.failureDomains ?? []).map((domain) => domain.name), ...found.keys()]);
  return [...names].sort((a, b) => !a - !b || compareText(a, b)).map((name) => ({ name, machines: found.get(name) ?? [] }));
}

/** The Machines below a node. @param {Node} node @returns {Node[]} */
const machinesUnder = (node) => (node.object.kind === "Machine" ? [node] : node.children.flatMap(machinesUnder));

/** The cloud upgrades a managed control plane in one step. Some clouds choose its patch release, and some go ahead by themselves. */
function managedProgress(object, version) {
  const running = object.status?.version;
  const release = (text) => text?.match(/\d+/g)?.slice(0, MANAGED.get(object.kind)?.takesPatch ? 3 : 2).join(".") ?? "";
  const lacks = (wanted) => release(running).localeCompare(release(wanted), "en", { numeric: true }) < 0;
  const behind = Boolean(running) && lacks(version);
  const queued = behind && !lacks(versionOf(object));
  return { object, from: behind ? running : undefined, version, desired: 1, done: behind ? 0 : 1, starting: behind && !queued ? 1 : 0, queued, rolling: behind };
}

/**
 * How far each group is, while any group gets new Machines in place of old ones. Otherwise empty.
 * @param {Node} tree
 */
export function rolloutProgress(tree, objects) {
  const cluster = tree.object;
  const groups = machineGroups(cluster, objects);
  const rows = tree.children.filter((node) => groups.includes(node.object)).map((node) => {
    const version = cluster.spec?.topology?.version ?? versionOf(node.object);
    if (isManaged(node.object)) return managedProgress(node.object, version);
    const machines = machinesUnder(node);
    const isOld = ({ object }) =>
      (versionOf(object) !== "" && versionOf(object) !== version) ||
      object.status?.conditions?.some((found) => found.type === "UpToDate" && found.status === "False");
    const fresh = machines.filter((machine) => !isOld(machine));
    const desired = node.object.spec?.replicas ?? machines.length;
    const done = Math.min(desired, fresh.filter(({ state }) => state.tone === "good").length);
    const from = [...new Set(machines.map(({ object }) => versionOf(object)))].filter((found) => found && found !== version).sort(compareText)[0];
    const queued = versionOf(node.object) !== version && node.state.title !== "Rolling out";
    const rolling = node.state.title === "Rolling out" || machines.length > fresh.length;
    return { object: node.object, from, version, desired, done, starting: Math.min(fresh.length, desired) - done, queued, rolling };
  });
  return rows.some((row) => row.rolling) && !cluster.metadata.deletionTimestamp ? rows : [];
}
