// Finds what guards a cluster against loss: its protection, snapshots, restores and pending deletions.
import { condition, follow, isDeleting, isTrue, keyOf, ofKind, OPERATIONS, selects, SNAPSHOTS_CURRENT } from "./objects.js";

export const isProtected = (cluster) => cluster.metadata.annotations?.[`${OPERATIONS}/deletion-protection`] === "true";

/** When a snapshot was taken. For all other objects, when they were ordered. */
export const timeOf = (object) => object.status?.takenAt ?? object.metadata.creationTimestamp;

const newestFirst = (objects, kind) => ofKind(objects, kind).sort((a, b) => Date.parse(timeOf(b)) - Date.parse(timeOf(a)));

/** Orders outlive their Cluster, and do not concern another of the same name. */
const ordersOf = (cluster, objects, kind) => newestFirst(objects, kind).filter(({ spec }) => spec.clusterUID === cluster?.metadata.uid);

/** An order from a file waits until a person releases it. */
const isHeld = (order) => condition(order, "Ready")?.reason === "Held";

/** A rotation that has not ended, or the newest one if it was refused, as a notice. */
export function rotationNotice(objects) {
  const all = newestFirst(objects, "CredentialRotation");
  const open = all.filter(({ status }) => status?.phase && !status.finishedAt);
  const rotation = open.findLast((one) => !isHeld(one)) ?? open[0] ?? (all[0]?.status?.phase === "Refused" ? all[0] : undefined);
  if (!rotation) return undefined;
  const about = { detail: condition(rotation, "Ready")?.message, subject: keyOf(rotation) };
  if (rotation.status.phase === "Refused") return { tone: "warn", text: "A credential rotation was rejected", ...about };
  if (isHeld(rotation)) return { tone: "warn", text: "A credential rotation is on hold", ...about };
  const tone = isTrue(rotation, "Stalled") ? "bad" : isTrue(rotation, "Ready") ? "warn" : "busy";
  return { tone, text: `A credential rotation is in phase ${rotation.status.phase}`, ...about };
}

/** The requests that a user can still call off. */
export const pendingDeletions = (cluster, objects) =>
  isDeleting(cluster) ? [] : ordersOf(cluster, objects, "DeletionRequest").filter((request) => !isDeleting(request));

/** What the fleet's row says of a Cluster's orders: a deletion that is to come, and a rotation that is halfway. */
export function orderMarks(cluster, orders) {
  const [deletion] = pendingDeletions(cluster, orders);
  const rotation = ofKind(orders, "CredentialRotation").find(({ status }) => status?.phase && status.phase !== "Checking" && !status.finishedAt);
  return [
    deletion && { tone: isTrue(deletion, "Stalled") ? "warn" : "bad", title: "Deletion scheduled" },
    rotation && { tone: "warn", title: `Rotation in ${rotation.status.phase}` },
  ].filter(Boolean);
}

/** The newest snapshot that can restore this Cluster. */
export const newestSnapshot = (cluster, objects) =>
  newestFirst(objects, "EtcdSnapshot").find((found) => isTrue(found, "Ready") && found.status.clusterUID === cluster.metadata.uid && !isDeleting(found));

/** A late or failed snapshot. A schedule reports on the control plane; without one, the last snapshot tells. */
export function snapshotProblem(cluster, objects) {
  const last = newestFirst(objects, "EtcdSnapshot").find(({ spec }) => !spec.storedID);
  const failed = isTrue(last, "Stalled");
  const current = condition(follow(objects, cluster.spec?.controlPlaneRef), SNAPSHOTS_CURRENT);
  const found = current?.status === "False" ? current : failed && condition(last, "Stalled");
  if (!found) return undefined;
  const [tone, text] = found.reason === "SnapshotLate" ? ["warn", "A snapshot is overdue"] : ["bad", "Snapshots are failing"];
  return { tone, text, since: found.lastTransitionTime, detail: found.message, subject: failed ? keyOf(last) : undefined, alert: "CapiSnapshotsFail" };
}

/** The cluster's snapshots, its last restore, and the schedules and stores that serve it. The Cluster may be gone. */
export function snapshotObjects(cluster, objects) {
  const snapshots = newestFirst(objects, "EtcdSnapshot");
  const schedules = ofKind(objects, "EtcdSnapshotSchedule").filter(({ spec }) => cluster && selects(spec.clusterSelector, cluster));
  const used = new Set([...schedules, ...snapshots].map(({ spec }) => spec.storeName));
  const stores = ofKind(objects, "SnapshotStore").filter(({ metadata }) => used.has(metadata.name));
  return { snapshots, schedules, stores, restores: ordersOf(cluster, objects, "EtcdRestore").slice(0, 1) };
}
