// Keeps a copy of some objects of one kind up to date, by Kubernetes' list and watch.
import { ApiError, request, stream, withParameters } from "./http.js";
import { keepTrying } from "./retry.js";

export class Collection {
  /** @type {Map<string, import("../model/objects.js").Resource>} by UID */
  items = new Map();
  /** Whether the first list has been answered. */
  loaded = false;
  /** The API's refusal, if the user may not list these objects. */
  refusal = "";
  #version = "";

  /**
   * @param {{path: string, kind: string, apiVersion: string, selectors?: Record<string, string>}} source
   * @param {AbortSignal} signal ends the watch
   * @param {() => void} changed
   */
  constructor(source, signal, changed) {
    Object.assign(this, { source, signal, changed });
    keepTrying(`${source.kind} objects`, signal, (connected) => this.#follow(connected));
  }

  async #follow(connected) {
    try {
      if (!this.#version) await this.#list();
      const parameters = { ...this.source.selectors, watch: true, allowWatchBookmarks: true, resourceVersion: this.#version };
      await stream(withParameters(this.source.path, parameters), this.signal, connected, (event) => this.#take(event));
    } catch (error) {
      if (error.code === 410) {
        this.#version = "";
      } else if (error.code === 403 || error.code === 404) {
        this.items.clear();
        this.loaded = true;
        this.refusal = error.code === 403 ? error.message : "";
        this.changed();
        return true;
      } else {
        throw error;
      }
    }
    return false;
  }

  async #list() {
    const list = await request(withParameters(this.source.path, this.source.selectors), { signal: this.signal });
    this.items.clear();
    list.items.forEach((object) => this.#put(object));
    this.#version = list.metadata.resourceVersion || "0";
    this.loaded = true;
    this.changed();
  }

  #take({ type, object }) {
    if (type === "ERROR") throw new ApiError(object.code, object);
    this.#version = object.metadata.resourceVersion;
    if (type === "BOOKMARK") return;
    if (type === "DELETED") this.items.delete(object.metadata.uid);
    else this.#put(object);
    this.changed();
  }

  #put(object) {
    delete object.metadata.managedFields;
    object.kind ??= this.source.kind;
    object.apiVersion ??= this.source.apiVersion;
    this.items.set(object.metadata.uid, object);
  }
}
