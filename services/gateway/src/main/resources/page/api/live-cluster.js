// Follows the objects of one cluster. References tell which kinds those are.
import { CORE, HELM_RELEASE, indexObjects, OPERATIONS } from "../model/objects.js";
import { attachedKindsOf, referencesOf } from "../model/tree.js";
import { redraw } from "../views/redraw.js";
import { Collection } from "./collection.js";
import { CLUSTER, discoverKinds, kindOf, sourceOf } from "./kinds.js";
import { keepTrying } from "./retry.js";

const LABELLED_KINDS = ["MachineDeployment", "MachineSet", "MachinePool", "Machine", "MachineHealthCheck"];
const LABELLED_OPERATIONS = ["EtcdSnapshot", "EtcdRestore", "DeletionRequest", "UpgradeCheck", "CredentialRotation"];
/** Objects of these kinds serve many clusters of the namespace. */
const SHARED_OPERATIONS = ["SnapshotStore", "EtcdSnapshotSchedule", "RolloutPolicy", "MaintenanceWindow", "WorkloadCheck"];

/** A change makes the page judge all objects again. With more objects than this, it gathers changes first. */
const FEW_OBJECTS = 500;
const OBJECTS_PER_MILLISECOND = 5;
const LONGEST_GATHERING_MILLIS = 1000;

export class LiveCluster {
  /** @type {Map<string, Collection>} */
  #collections = new Map();
  #objects;
  #discovered = false;
  #gathering = false;
  #cluster;

  /** @param {AbortSignal} signal ends all watches */
  constructor(namespace, name, signal) {
    Object.assign(this, { namespace, name, signal });
    this.#cluster = this.#watch(CLUSTER, name);
    keepTrying("the API resources", signal, async () => {
      await discoverKinds(signal);
      this.#discovered = true;
      LABELLED_KINDS.forEach((kind) => this.#watch(kindOf({ apiGroup: CORE, kind })));
      this.#watch(kindOf(HELM_RELEASE));
      [...LABELLED_OPERATIONS, ...SHARED_OPERATIONS].forEach((kind) => this.#watch(kindOf({ apiGroup: OPERATIONS, kind })));
      this.#changed();
      return true;
    });
  }

  /** Whether the API has answered for the Cluster itself. */
  get loaded() {
    return this.#cluster.loaded;
  }

  /** Whether it has answered for all kinds. */
  get complete() {
    return this.#discovered && [...this.#collections.values()].every((collection) => collection.loaded);
  }

  get refusal() {
    return this.#cluster.refusal;
  }

  /** The objects by key. The map stays the same until one of them changes. */
  get objects() {
    if (!this.#objects) {
      this.#objects = indexObjects([...this.#collections.values()].flatMap((collection) => [...collection.items.values()]));
      for (const object of this.#objects.values()) {
        // The Cluster's infrastructure and control plane may lack the cluster's label.
        referencesOf(object).forEach((reference) => this.#watch(kindOf(reference), object.kind === "Cluster" ? reference.name : ""));
        attachedKindsOf(object).forEach((attached) => this.#watch(kindOf(attached)));
      }
    }
    return this.#objects;
  }

  #watch(kind, name = "") {
    if (!kind) return undefined;
    const key = `${kind.group}/${kind.kind}/${name}`;
    if (!this.#collections.has(key)) {
      const labelSelector = SHARED_OPERATIONS.includes(kind.kind) ? "" : `${CORE}/cluster-name=${this.name}`;
      const selectors = name ? { fieldSelector: `metadata.name=${name}` } : { labelSelector };
      this.#collections.set(key, new Collection(sourceOf(kind, this.namespace, selectors), this.signal, () => this.#changed()));
    }
    return this.#collections.get(key);
  }

  #changed() {
    if (this.#gathering) return;
    const size = this.#objects?.size ?? 0;
    if (size <= FEW_OBJECTS) return this.#show();
    this.#gathering = true;
    setTimeout(() => this.#show(), Math.min(LONGEST_GATHERING_MILLIS, size / OBJECTS_PER_MILLISECOND));
  }

  #show() {
    this.#gathering = false;
    this.#objects = undefined;
    redraw();
  }
}
