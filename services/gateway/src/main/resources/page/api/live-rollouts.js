// Asks the gateway where Clusters and RolloutPolicies stand: in batches, and only about those that have changed.
import { idOf } from "../model/rollouts.js";
import { request } from "./http.js";
import { keepTrying } from "./retry.js";

/** @typedef {import("../model/objects.js").Resource} Resource */
/** @typedef {import("../model/rollouts.js").RolloutStates} RolloutStates */

const PATH = "/apis/clusterctl.cluster.x-k8s.io/v1alpha3/rollouts";
/** The API's limit for one request. */
const MOST_NAMES = 500;
const SHORTEST_PAUSE_MILLIS = 300;

/** The objects of one kind whose states have to be asked for. */
class Changes {
  /** @type {Set<string>} */
  stale = new Set();
  /** @type {Map<string, string>} */
  #versions = new Map();

  /** @param {Resource[]} objects */
  note(objects) {
    const before = this.#versions;
    this.#versions = new Map(objects.map(({ metadata }) => [idOf(metadata), metadata.resourceVersion]));
    for (const id of [...before.keys(), ...this.#versions.keys()]) {
      if (before.get(id) !== this.#versions.get(id)) this.stale.add(id);
    }
  }

  /** @param {number} most */
  take(most) {
    const ids = [...this.stale].slice(0, most);
    for (const id of ids) this.stale.delete(id);
    return ids;
  }

  /** @param {string[]} ids */
  putBack(ids) {
    for (const id of ids) this.stale.add(id);
  }
}

export class LiveRollouts {
  /** @type {Map<string, import("../model/rollouts.js").ClusterState>} by namespace/name */
  clusters = new Map();
  /** @type {Map<string, import("../model/rollouts.js").PolicyState>} by namespace/name */
  policies = new Map();
  #clusterChanges = new Changes();
  #policyChanges = new Changes();
  #asking = false;
  #caughtUp = false;
  #signal;
  #changed;
  #send;

  /**
   * @param {AbortSignal} signal ends the requests
   * @param {() => void} changed
   * @param {(body: {clusters: string[], policies: string[]}) => Promise<RolloutStates>} [send]
   */
  constructor(signal, changed, send = (body) => request(PATH, { method: "POST", body, signal })) {
    this.#signal = signal;
    this.#changed = changed;
    this.#send = send;
  }

  /** False while the first answers are on their way. */
  get loaded() {
    return this.#caughtUp || !this.#asking;
  }

  /** @param {Resource[]} clusters all that the web UI follows */
  followClusters(clusters) {
    this.#clusterChanges.note(clusters);
    this.#start();
  }

  /** @param {Resource[]} policies all that the web UI follows */
  followPolicies(policies) {
    this.#policyChanges.note(policies);
    this.#start();
  }

  get #backlog() {
    return this.#clusterChanges.stale.size + this.#policyChanges.stale.size;
  }

  #start() {
    if (this.#asking || this.#backlog === 0) return;
    this.#asking = true;
    keepTrying("the rollouts", this.#signal, async (connected) => {
      while (this.#backlog > 0 && !this.#signal.aborted) {
        const began = Date.now();
        const full = this.#backlog > MOST_NAMES;
        await this.#ask();
        connected();
        this.#caughtUp ||= !full;
        this.#changed();
        // A large fleet changes all the time. The pause gathers its changes, and grows with the cost of an answer.
        if (!full) await new Promise((resolve) => setTimeout(resolve, Math.max(SHORTEST_PAUSE_MILLIS, Date.now() - began)));
      }
      this.#asking = false;
      return true;
    });
  }

  async #ask() {
    const policies = this.#policyChanges.take(MOST_NAMES);
    const clusters = this.#clusterChanges.take(MOST_NAMES - policies.length);
    const answer = await this.#send({ clusters, policies }).catch((error) => {
      this.#policyChanges.putBack(policies);
      this.#clusterChanges.putBack(clusters);
      throw error;
    });
    for (const id of new Set([...policies, ...Object.keys(answer.policies)])) this.#takePolicy(id, answer);
    for (const id of clusters) {
      if (answer.clusters[id]) this.clusters.set(id, answer.clusters[id]);
      else this.clusters.delete(id);
    }
  }

  /**
   * A policy changes the states of only those Clusters whose marks have changed.
   * @param {string} id
   * @param {RolloutStates} answer
   */
  #takePolicy(id, answer) {
    const before = this.policies.get(id)?.marks ?? {};
    const after = answer.policies[id]?.marks ?? {};
    if (answer.policies[id]) this.policies.set(id, answer.policies[id]);
    else this.policies.delete(id);
    const affected = Object.keys({ ...before, ...after }).filter((cluster) => before[cluster] !== after[cluster]);
    this.#clusterChanges.putBack(affected.filter((cluster) => this.clusters.has(cluster) && !answer.clusters[cluster]));
  }
}
