// Follows all Clusters that the user may list, and notices when a service behind them stops.
import { CORE } from "../model/objects.js";
import { summarize } from "../model/summary.js";
import { redraw } from "../views/redraw.js";
import { Collection } from "./collection.js";
import { CLUSTER, discoverKinds, kindOf, sourceOf } from "./kinds.js";
import { keepTrying } from "./retry.js";

/** Health also depends on how long a step has taken, so summaries expire. */
const SUMMARY_MILLIS = 60_000;

export class LiveFleet {
  #collections;
  #summaries = new WeakMap();
  #summarizedAt = 0;
  #rows;
  #probed = new Set();

  /** @param {string[]} namespaces names, or "*" @param {AbortSignal} signal */
  constructor(namespaces, signal) {
    this.signal = signal;
    this.#collections = namespaces.map((namespace) => new Collection(sourceOf(CLUSTER, namespace), signal, () => {
      this.#rows = undefined;
      redraw();
    }));
  }

  get loaded() {
    return this.#collections.every((collection) => collection.loaded);
  }

  /** The array stays the same until a Cluster changes. @returns {import("../model/summary.js").Summary[]} */
  rows(now) {
    if (now - this.#summarizedAt > SUMMARY_MILLIS) {
      this.#summaries = new WeakMap();
      this.#summarizedAt = now;
      this.#rows = undefined;
    }
    this.#rows ??= this.#collections.flatMap((collection) => [...collection.items.values()]).map((cluster) => {
      if (!this.#summaries.has(cluster)) {
        this.#summaries.set(cluster, summarize(cluster, now));
        const references = [{ apiGroup: CORE, kind: "MachineDeployment" }, cluster.spec?.controlPlaneRef, cluster.spec?.infrastructureRef];
        references.forEach((reference) => this.#probe(reference, cluster.metadata.namespace));
      }
      return this.#summaries.get(cluster);
    });
    return this.#rows;
  }

  /** A Cluster's status stands still while another service is down. A watch that selects nothing breaks then, and so tells. */
  #probe(reference, namespace) {
    if (!reference || this.#probed.has(reference.kind)) return;
    this.#probed.add(reference.kind);
    this.discovery ??= keepTrying("the kinds of the API", this.signal, () => discoverKinds(this.signal).then(() => true));
    this.discovery.then(() => {
      const kind = kindOf(reference);
      if (kind) new Collection(sourceOf(kind, namespace, { fieldSelector: "metadata.name=-" }), this.signal, () => {});
    });
  }
}
