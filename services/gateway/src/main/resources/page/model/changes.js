// Turns a user's wishes into writes, and puts the API's refusals at the fields of the form.
import { CORE, follow, isManaged, label, machineGroups, OPERATIONS } from "./objects.js";
import { withoutField } from "./words.js";

/** @typedef {import("./objects.js").Resource} Resource */
/** @typedef {{action: "create" | "patch" | "delete", object?: any, apiVersion?: string, kind?: string, name?: string, uid?: string, patch?: any[]}} Change */

/** A patch that fails if somebody else has changed the object since the plan was made. @returns {Change} */
function patchOf(object, operations) {
  const { name, uid, generation } = object.metadata;
  const guards = [{ op: "test", path: "/metadata/uid", value: uid }, { op: "test", path: "/metadata/generation", value: generation }];
  return { action: "patch", apiVersion: object.apiVersion, kind: object.kind, name, patch: [...guards, ...operations] };
}

const set = (path, value) => ({ op: "add", path, value });

/**
 * The sizes that a user can set. A topology decides the sizes of its groups, so they are fields of the Cluster.
 * @returns {{id: string, title: string, replicas?: number, object: Resource, operation: (replicas: number) => any, fields: string[]}[]}
 */
export function scalableGroups(cluster, objects) {
  const topology = cluster.spec.topology;
  const controlPlane = follow(objects, cluster.spec.controlPlaneRef);
  const own = machineGroups(cluster, objects)
    .filter((object) => !isManaged(object))
    .filter((object) => !topology || (object !== controlPlane && label(object, `topology.${CORE}/owned`) === undefined))
    .map((object) => ({
      id: `${object.kind}/${object.metadata.name}`,
      title: object === controlPlane ? "Control plane" : object.metadata.name,
      replicas: object.spec.replicas,
      object,
      operation: (replicas) => set("/spec/replicas", replicas),
      fields: ["spec.replicas"],
    }));
  if (!topology) return own;
  const workers = ["machineDeployments", "machinePools"].flatMap((list) =>
    (topology.workers?.[list] ?? []).map(({ name, replicas }, index) => ({
      id: `${list}/${name}`,
      title: name,
      replicas,
      object: cluster,
      operation: (value) => set(`/spec/topology/workers/${list}/${index}/replicas`, value),
      fields: [index, name].map((key) => `spec.topology.workers.${list}[${key}]`),
    })));
  if (isManaged(cluster.spec.controlPlaneRef)) return [...workers, ...own];
  const operation = (replicas) =>
    topology.controlPlane ? set("/spec/topology/controlPlane/replicas", replicas) : set("/spec/topology/controlPlane", { replicas });
  const fields = ["spec.topology.controlPlane"];
  return [{ id: "controlPlane", title: "Control plane", replicas: topology.controlPlane?.replicas, object: cluster, operation, fields }, ...workers, ...own];
}

/** @param {Map<string, number>} sizes by the group's id @returns {Change[]} */
export function scale(groups, sizes) {
  const changed = groups.filter((group) => sizes.has(group.id) && sizes.get(group.id) !== group.replicas);
  return [...Map.groupBy(changed, (group) => group.object)].map(([object, its]) => patchOf(object, its.map((group) => group.operation(sizes.get(group.id)))));
}

export function setPaused(cluster, paused) {
  const annotated = `${CORE}/paused` in (cluster.metadata.annotations ?? {});
  const annotation = annotated && !paused ? [{ op: "remove", path: `/metadata/annotations/${CORE}~1paused` }] : [];
  return [patchOf(cluster, [set("/spec/paused", paused), ...annotation])];
}

/** Sets the variables with these names, or takes them out. All others stay as they are. */
export function setVariables(cluster, variables, names) {
  const before = cluster.spec.topology.variables ?? [];
  const kept = before.flatMap((old) => (names.has(old.name) ? variables.filter(({ name }) => name === old.name) : [old]));
  const after = [...kept, ...variables.filter(({ name }) => names.has(name) && !before.some((old) => old.name === name))];
  if (JSON.stringify(after) === JSON.stringify(before)) return [];
  return [patchOf(cluster, [after.length > 0 ? set("/spec/topology/variables", after) : { op: "remove", path: "/spec/topology/variables" }])];
}

export const remove = ({ apiVersion, kind, metadata: { name, uid } }) => [{ action: "delete", apiVersion, kind, name, uid }];

/** Deletes a Cluster after a grace period. The request of an earlier Cluster of this name may still exist. */
export function removeLater({ metadata: { namespace, name, uid } }, gracePeriod) {
  const metadata = { namespace, name: `${name}-${uid.slice(0, 8)}` };
  const spec = { clusterName: name, clusterUID: uid, gracePeriod };
  return [{ action: "create", object: { apiVersion: `${OPERATIONS}/v1alpha1`, kind: "DeletionRequest", metadata, spec } }];
}

/**
 * The manifest of a new Cluster of a class.
 * @param {{name: string, namespace: string, version: string, controlPlane?: number, pods: string, variables: any[],
 *   workers: {list: string, class: string, name: string, replicas: number}[]}} wish
 */
export function newCluster(clusterClass, { name, namespace, version, controlPlane, pods, workers, variables }) {
  const { name: className, namespace: classNamespace } = clusterClass.metadata;
  const lists = Object.entries(Object.groupBy(workers, (group) => group.list)).map(([list, groups]) => [list, groups.map(({ list: _, ...group }) => group)]);
  const topology = {
    classRef: { name: className, ...(classNamespace !== namespace && { namespace: classNamespace }) },
    version,
    ...(controlPlane !== undefined && { controlPlane: { replicas: controlPlane } }),
    ...(lists.length > 0 && { workers: Object.fromEntries(lists) }),
    ...(variables.length > 0 && { variables }),
  };
  const network = pods && { clusterNetwork: { pods: { cidrBlocks: pods.split(/[\s,]+/).filter(Boolean) } } };
  return { apiVersion: `${CORE}/v1beta2`, kind: "Cluster", metadata: { name, namespace }, spec: { ...network, topology } };
}

/** The API's name for the field of a variable. @param {string} path of a form field */
export const variableField = (path) => path.replace(/^[^.[]+/, (name) => `spec.topology.variables[${name}].value`);

/**
 * Gives each refusal to the input with the longest matching field. Those that fit no input are under "".
 * @param {{id: string, fields: string[], object?: Resource}[]} inputs
 * @returns {Map<string, string[]>} messages by the input's id
 */
export function placeRefusals(refusals, inputs) {
  const placed = new Map();
  for (const { field = "", kind, name, message } of refusals) {
    const fits = (prefix) => field === prefix || field.startsWith(`${prefix}.`) || field.startsWith(`${prefix}[`);
    const [best] = inputs
      .filter(({ object }) => !object || !kind || (object.kind === kind && object.metadata.name === name))
      .flatMap(({ id, fields }) => fields.filter(fits).map((prefix) => ({ id, prefix })))
      .sort((a, b) => b.prefix.length - a.prefix.length);
    const bare = withoutField(message, field);
    const text = best || !field ? bare : `${field}: ${bare}`;
    placed.set(best?.id ?? "", [...(placed.get(best?.id ?? "") ?? []), text]);
  }
  return placed;
}
