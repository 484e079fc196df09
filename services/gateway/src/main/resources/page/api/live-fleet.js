// Follows all Clusters that the user may list, and notices when a service behind them stops.
import { byName, CORE, OPERATIONS } from "../model/objects.js";
import { idOf } from "../model/rollouts.js";
import { orderMarks } from "../model/safeguards.js";
import { summarize } from "../model/summary.js";
import { redraw, remember } from "../views/redraw.js";
import { Collection } from "./collection.js";
import { CLUSTER, discoverKinds, kindOf, sourceOf } from "./kinds.js";
import { LiveRollouts } from "./live-rollouts.js";
import { keepTrying } from "./retry.js";

/** Health also depends on how long a step has taken, so summaries expire. */
const SUMMARY_MILLIS = 60_000;

const itemsOf = (collections) => collections.flatMap((collection) => [...collection.items.values()]);
const placeOf = (kind, namespace, name) => `${kind}/${namespace}/${name}`;

export class LiveFleet {
  #collections;
  #summaries = new WeakMap();
  #summarizedAt = 0;
  #rows;
  #controlPlanes = [];
  #begun = new Set();
  #discovery;
  #shared = new Map();

  /** @param {string[]} namespaces names, or "*" @param {AbortSignal} signal */
  constructor(namespaces, signal) {
    Object.assign(this, { namespaces, signal });
    this.#collections = this.#watch(CLUSTER);
    this.rollouts = new LiveRollouts(signal, () => {
      this.#rows = undefined;
      redraw();
    });
  }

  get loaded() {
    return this.#collections.every((collection) => collection.loaded);
  }

  /** The array stays the same until a Cluster or a rollout state changes. @returns {import("../model/summary.js").Summary[]} */
  rows(now) {
    if (now - this.#summarizedAt > SUMMARY_MILLIS) {
      this.#summaries = new WeakMap();
      this.#summarizedAt = now;
      this.#rows = undefined;
    }
    this.#rows ??= this.#summarize(now);
    if (this.loaded) this.#followPolicies(this.shared("RolloutPolicy").items);
    return this.#rows;
  }

  #followPolicies = remember((policies) => this.rollouts.followPolicies(policies));

  #ordersByCluster = remember((...lists) => Map.groupBy(lists.flat(), ({ metadata, spec }) => `${metadata.namespace}/${spec.clusterName}`));

  /** The marks of a row's pending deletion and unfinished rotation. */
  marks(id) {
    const orders = this.#ordersByCluster(this.shared("DeletionRequest").items, this.shared("CredentialRotation").items).get(id);
    const cluster = orders && itemsOf(this.#collections).find(({ metadata }) => `${metadata.namespace}/${metadata.name}` === id);
    return cluster ? orderMarks(cluster, orders) : [];
  }

  /** The objects of a kind, followed from the first call. The answer stays the same until one changes. */
  shared(name, apiGroup = OPERATIONS, selectors = undefined) {
    if (!this.#shared.has(name)) this.#shared.set(name, { items: [], loaded: false });
    this.#once("share", { apiGroup, kind: name }, (kind) => {
      const all = this.#watch(kind, () => this.#shared.set(name, {
        items: itemsOf(all).sort(byName),
        loaded: all.every(({ loaded }) => loaded),
        refusal: all.find(({ refusal }) => refusal)?.refusal,
      }), selectors);
    });
    return this.#shared.get(name);
  }

  #summarize(now) {
    const versions = new Map(itemsOf(this.#controlPlanes).map((found) => [placeOf(found.kind, found.metadata.namespace, found.metadata.name), found.spec?.version]));
    const clusters = itemsOf(this.#collections);
    this.rollouts.followClusters(clusters);
    return clusters.map((cluster) => {
      const { controlPlaneRef, infrastructureRef, topology } = cluster.spec ?? {};
      const { namespace } = cluster.metadata;
      const version = versions.get(placeOf(controlPlaneRef?.kind, namespace, controlPlaneRef?.name));
      const state = this.rollouts.clusters.get(idOf(cluster.metadata));
      const known = this.#summaries.get(cluster);
      if (known && known.version === version && known.state === state) return known.summary;
      const summary = summarize(cluster, now, version, state);
      this.#summaries.set(cluster, { version, state, summary });
      [{ apiGroup: CORE, kind: "MachineDeployment" }, controlPlaneRef, infrastructureRef].forEach((reference) => this.#probe(reference, namespace));
      if (!topology) this.#followControlPlanes(controlPlaneRef);
      return summary;
    });
  }

  /** A Cluster's status stands still while another service is down. A watch that selects nothing breaks then, and so tells. */
  #probe(reference, namespace) {
    this.#once("probe", reference, (kind) => new Collection(sourceOf(kind, namespace, { fieldSelector: "metadata.name=-" }), this.signal, () => {}));
  }

  /** Only its control plane knows the version of a Cluster without a topology. The first view does not wait for it. */
  #followControlPlanes(reference) {
    this.#once("follow", reference, (kind) => this.#controlPlanes.push(...this.#watch(kind)));
  }

  #watch(kind, changed = () => (this.#rows = undefined), selectors = undefined) {
    return this.namespaces.map((namespace) => new Collection(sourceOf(kind, namespace, selectors), this.signal, () => {
      changed();
      redraw();
    }));
  }

  /** Begins a task once for each kind that the API serves. */
  #once(task, reference, begin) {
    if (!reference || this.#begun.has(`${task}/${reference.kind}`)) return;
    this.#begun.add(`${task}/${reference.kind}`);
    this.#discovery ??= keepTrying("the API resources", this.signal, () => discoverKinds(this.signal).then(() => true));
    this.#discovery.then(() => kindOf(reference) && begin(kindOf(reference)));
  }
}
