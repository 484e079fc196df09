// Asks the gateway what a cluster waits for, whenever the cluster's objects have changed or a deadline has passed.
import { isDeleting, isTrue } from "../model/objects.js";
import { hasExpired } from "../model/waiting.js";
import { redraw } from "../views/redraw.js";
import { request } from "./http.js";
import { keepTrying } from "./retry.js";

const SHORTEST_PAUSE_MILLIS = 300;
/** The browser's clock may be ahead of the gateway's, so an expired answer may come again. */
const EXPIRED_PAUSE_MILLIS = 30_000;
/** A question about the past brings its objects. The API limits their number and their size. */
const MOST_MACHINES = 40;
const MOST_OBJECTS = 400;
const BULK = new Set(["MachineSet", "EtcdSnapshot", "AccessGrant", "UpgradeCheck"]);

/** The objects that can tell a cause: no Machine that is ready, and nothing that belongs to one. */
function telling(objects) {
  const all = [...objects.values()].filter(({ kind }) => !BULK.has(kind));
  const machineOf = ({ kind, metadata }) => (kind === "Machine" ? metadata : metadata.ownerReferences?.find((owner) => owner.kind === "Machine"))?.name;
  const unsettled = all.filter((object) => object.kind === "Machine" && (isDeleting(object) || !isTrue(object, "Ready")));
  const kept = new Set([undefined, ...unsettled.slice(0, MOST_MACHINES).map(machineOf)]);
  return all
    .filter((object) => kept.has(machineOf(object)))
    .sort((a, b) => (b.kind === "Cluster") - (a.kind === "Cluster"))
    .slice(0, MOST_OBJECTS)
    .map((object) => ({ ...object, metadata: { ...object.metadata, managedFields: undefined } }));
}

export class LiveWait {
  #wanted = {};
  #answered = {};
  #asking = false;

  /** @param {AbortSignal} signal ends the questions */
  constructor(namespace, name, signal) {
    Object.assign(this, { name, signal, path: `/apis/clusterctl.cluster.x-k8s.io/v1alpha3/namespaces/${encodeURIComponent(namespace)}/waits` });
  }

  /** The last answer for this moment. An empty time is the present. */
  answerAt(at) {
    return this.#answered.at === at ? this.#answered.wait : undefined;
  }

  /** Asks again, unless the map of objects is the same as before and the answer is current. One question is under way at a time. */
  follow(objects, at) {
    const now = Date.now();
    const expired = !at && hasExpired(this.#answered.wait, now) && now - this.#wanted.since > EXPIRED_PAUSE_MILLIS;
    if (objects === this.#wanted.objects && !expired) return;
    this.#wanted = { objects, at, since: now };
    if (this.#asking) return;
    this.#asking = true;
    keepTrying("the cluster's state", this.signal, (connected) => this.#ask(connected));
  }

  async #ask(connected) {
    for (let asked; asked !== this.#wanted && !this.signal.aborted; ) {
      asked = this.#wanted;
      const began = Date.now();
      const body = { cluster: this.name, rollout: true, ...(asked.at && { at: asked.at, objects: telling(asked.objects) }) };
      const wait = await request(this.path, { method: "POST", body, signal: this.signal }).catch((error) => {
        if (![400, 403, 404, 413].includes(error.code)) throw error;
      });
      connected();
      this.#answered = { at: asked.at, wait: wait?.cause ? wait : undefined };
      redraw();
      // A large cluster changes all the time. The pause grows with the cost of its answer.
      await new Promise((resolve) => setTimeout(resolve, Math.max(SHORTEST_PAUSE_MILLIS, 3 * (Date.now() - began))));
    }
    this.#asking = false;
    return true;
  }
}
