// Reads a cluster's history: its timeline, kept up to date, and its objects at a past moment.
import { indexObjects } from "../model/objects.js";
import { mergeEntries } from "../model/timeline.js";
import { redraw } from "../views/redraw.js";
import { ApiError, request, stream, withParameters } from "./http.js";
import { CLUSTER, pathOf } from "./kinds.js";
import { keepTrying } from "./retry.js";

const HISTORIES = { ...CLUSTER, resource: "clusterhistories" };
const PAGE = 200;
/** A page that stays open for days keeps no more entries than this. */
const MOST_ENTRIES = 5000;

export class Timeline {
  /** Newest first. @type {import("../model/timeline.js").Entry[]} */
  entries = [];
  /** The first answer: `cluster`, `keptSince` and `retention`. */
  about;
  loaded = false;
  refusal = "";
  /** The token for older entries; empty if there are none. */
  older = "";
  #version = "";

  /** @param {{level: string, until?: string, uid?: string}} selection @param {AbortSignal} signal */
  constructor(namespace, name, selection, signal) {
    Object.assign(this, { namespace, name, selection, signal });
    keepTrying("the history", signal, (connected) => this.#follow(connected));
  }

  async #follow(connected) {
    try {
      if (!this.#version) await this.#begin();
      // A stretch of the past does not grow.
      if (this.selection.until) return true;
      const parameters = { watch: true, fieldSelector: `metadata.name=${this.name}`, resourceVersion: this.#version, level: this.selection.level };
      await stream(withParameters(pathOf(HISTORIES, this.namespace), parameters), this.signal, connected, (event) => this.#take(event));
    } catch (error) {
      if (error.code === 410 && this.#version) {
        this.#version = "";
      } else if ([400, 403, 404, 410].includes(error.code)) {
        Object.assign(this, { refusal: error.message, loaded: true });
        redraw();
        return true;
      } else {
        throw error;
      }
    }
    return false;
  }

  async #begin() {
    try {
      this.about = await this.#read();
      this.#version = this.about.metadata.resourceVersion;
    } catch (error) {
      if (error.code !== 404) throw error;
      // A new cluster has no history yet. The watch brings all of it.
      this.#version = "0";
    }
    this.loaded = true;
    redraw();
  }

  async #read(token) {
    const parameters = { ...this.selection, limit: PAGE, continue: token };
    const page = await request(withParameters(pathOf(HISTORIES, this.namespace, this.name), parameters), { signal: this.signal });
    this.entries = mergeEntries(this.entries, page.entries);
    this.older = page.metadata.continue ?? "";
    return page;
  }

  readOlder() {
    const token = this.older;
    this.older = "";
    keepTrying("the history", this.signal, () => this.#read(token).then(() => true)).then(redraw);
  }

  #take({ type, object }) {
    if (type === "ERROR") throw new ApiError(object.code, object);
    this.#version = object.id;
    if (type === "BOOKMARK") return;
    this.entries = mergeEntries(this.entries, [object]);
    const successor = object.type === "Created" && object.object.kind === "Cluster" && this.about && object.object.uid !== this.about.cluster?.uid;
    if (successor || this.entries.length > MOST_ENTRIES) {
      // Begin again with the newest page, so that "older" leaves no gap and two clusters of one name do not mix.
      this.entries = [];
      throw new ApiError(410);
    }
    redraw();
  }
}

export class Moment {
  /** The objects of the last moment that was read. They stay while the next is on its way. */
  objects;
  /** The time of these objects. */
  at = "";
  refusal = "";
  #wanted = "";
  #stop = new AbortController();

  constructor(namespace, name, signal) {
    this.path = `${pathOf(HISTORIES, namespace, name)}/moment`;
    signal.addEventListener("abort", () => this.#stop.abort());
  }

  /** Reads the objects at this time, unless it is the same as before. An empty time forgets them. */
  choose(at) {
    if (at === this.#wanted) return;
    this.#wanted = at;
    this.#stop.abort();
    this.#stop = new AbortController();
    const { signal } = this.#stop;
    if (at) keepTrying("the history", signal, () => this.#read(at, signal));
    else Object.assign(this, { objects: undefined, at: "", refusal: "" });
  }

  async #read(at, signal) {
    const items = [];
    let page = { at, metadata: {} };
    let refusal = "";
    try {
      do {
        page = await request(withParameters(this.path, { at: page.at, continue: page.metadata.continue }), { signal });
        items.push(...page.items);
      } while (page.metadata.continue);
    } catch (error) {
      if (![400, 403, 404, 410].includes(error.code)) throw error;
      refusal = error.message;
    }
    if (!signal.aborted) Object.assign(this, { objects: indexObjects(items), at: refusal ? "" : page.at, refusal });
    redraw();
    return true;
  }
}

/** The deleted clusters that still have a history, last deleted first. It reads at most 5,000 histories of a namespace. */
export async function listDeleted(namespaces, signal) {
  const found = [];
  for (const namespace of namespaces) {
    let token;
    for (let pages = 0; pages < 10 && token !== ""; pages++) {
      const page = await request(withParameters(pathOf(HISTORIES, namespace), { limit: 500, continue: token }), { signal });
      found.push(...page.items.filter((item) => item.deletedAt));
      token = page.metadata.continue ?? "";
    }
  }
  return found.sort((a, b) => b.deletedAt.localeCompare(a.deletedAt));
}
