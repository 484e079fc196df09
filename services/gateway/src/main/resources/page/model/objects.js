// Reads the parts that all Kubernetes objects share.

/** @typedef {{apiVersion: string, kind: string, metadata: any, spec?: any, status?: any}} Resource */
/** @typedef {{type: string, status: string, reason?: string, message?: string, lastTransitionTime?: string}} Condition */

export const CORE = "cluster.x-k8s.io";
export const OPERATIONS = "operations.clusterapi.io";
export const HELM_RELEASE = { apiGroup: `addons.${CORE}`, kind: "HelmReleaseProxy" };

/** A condition of the control plane that says nothing about its health. */
export const SNAPSHOTS_CURRENT = "EtcdSnapshotsCurrent";

/** For these conditions, True means that something is going on, and False is the usual state. */
const ACTIVITIES = new Set(["Paused", "Deleting", "RollingOut", "ScalingUp", "ScalingDown", "Remediating", "Updating", "Reconciling"]);

/** Names an object within its cluster. @param {Resource} object */
export const keyOf = (object) => `${object.kind}/${object.metadata.name}`;

/** @param {Resource} object */
export const groupOf = (object) => (object.apiVersion.includes("/") ? object.apiVersion.split("/")[0] : "");

/** @returns {Condition[]} */
export const conditionsOf = (object) => object?.status?.conditions ?? [];

/** @returns {Condition | undefined} */
export const condition = (object, type) => conditionsOf(object).find((found) => found.type === type);

export const isTrue = (object, type) => condition(object, type)?.status === "True";

/** The condition, if the object has it and it is not True. */
export function unmet(object, type) {
  const found = condition(object, type);
  return found && found.status !== "True" ? found : undefined;
}

/** @param {Condition} found */
export const isActivity = (found) => ACTIVITIES.has(found.type);

export const isDeleting = (object) => Boolean(object.metadata.deletionTimestamp);

export const isPaused = (object) => object.spec?.paused === true || `${CORE}/paused` in (object.metadata.annotations ?? {});

export const label = (object, name) => object.metadata.labels?.[name];

/** Whether a label selector selects the object. */
export function selects({ matchLabels = {}, matchExpressions = [] }, object) {
  const labels = new Map(Object.entries(object.metadata.labels ?? {}));
  const meets = ({ key, operator, values = [] }) => {
    const listed = values.includes(labels.get(key));
    return { In: listed, NotIn: !listed, Exists: labels.has(key), DoesNotExist: !labels.has(key) }[operator];
  };
  return Object.entries(matchLabels).every(([key, value]) => labels.get(key) === value) && matchExpressions.every(meets);
}

/** Snapshots, restores and the like are no parts of a cluster, and all have the same three conditions. */
export const isOperation = (object) => groupOf(object) === OPERATIONS;

export const isControlPlane = (machine) => label(machine, `${CORE}/control-plane`) !== undefined;

/** Finds the object that a reference names. @param {Map<string, Resource>} objects by {@link keyOf} */
export const follow = (objects, reference) => reference && objects.get(`${reference.kind}/${reference.name}`);

/** @param {Map<string, Resource>} objects */
export const ofKind = (objects, kind) => [...objects.values()].filter((object) => object.kind === kind).sort(byName);

/** @param {Iterable<Resource>} objects */
export const indexObjects = (objects) => new Map([...objects].map((object) => [keyOf(object), object]));

/** Compares texts, and the numbers in them by value. */
export const compareText = new Intl.Collator("en", { numeric: true }).compare;

export const byName = (a, b) => compareText(a.metadata.name, b.metadata.name);

/** The control plane, the MachineDeployments and the MachinePools: the objects that users scale and upgrade. */
export function machineGroups(cluster, objects) {
  const controlPlane = follow(objects, cluster.spec?.controlPlaneRef);
  return [...(controlPlane ? [controlPlane] : []), ...ofKind(objects, "MachineDeployment"), ...ofKind(objects, "MachinePool")];
}

/** Whether the object is a control plane that the cloud runs, without Machines. */
export const isManaged = (object) => Boolean(object?.kind.endsWith("ManagedControlPlane"));

/** The Kubernetes version that a Machine or a group of Machines asks for. */
export const versionOf = (object) => object.spec?.version ?? object.spec?.template?.spec?.version ?? "";

export const isAddon = (object) => object.kind === HELM_RELEASE.kind;

/** The version to display. An add-on has its deployed version, followed by the desired one if that differs. */
export function describeVersion(object) {
  const desired = versionOf(object);
  if (!isAddon(object)) return desired;
  const deployed = object.status?.version ?? "";
  return desired && desired !== deployed ? `${deployed} → ${desired}`.trim() : deployed;
}
