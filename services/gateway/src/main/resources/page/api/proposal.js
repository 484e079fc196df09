// Carries changes from their plan to the API. Only changes whose plan the user has seen can be applied.
import { redraw } from "../views/redraw.js";
import { request } from "./http.js";
import { discoverKinds, kindOf, pathOf } from "./kinds.js";

const TYPING_MILLIS = 250;

/** @typedef {import("../model/changes.js").Change} Change */

function write(namespace, change) {
  const path = pathOf(kindOf(change.object ?? change), namespace, change.name);
  if (change.action === "create") return request(`${path}?fieldManager=page`, { method: "POST", body: change.object });
  if (change.action === "delete") return request(path, { method: "DELETE", body: { preconditions: { uid: change.uid } } });
  return request(`${path}?fieldManager=page`, { method: "PATCH", type: "application/json-patch+json", body: change.patch });
}

export class Proposal {
  /** @type {"empty" | "planning" | "planned" | "failed" | "applying"} */
  state = "empty";
  /** The answer of the plan API. It stays while the next plan is on its way. */
  plan;
  /** @type {{field?: string, kind?: string, name?: string, message: string}[]} */
  refusals = [];
  #asked = { changes: [] };
  #timer;

  get ready() {
    return this.state === "planned" && this.plan.allowed;
  }

  /** Plans these changes, unless they are the same as before. Views call it each time they draw. @param {Change[]} changes */
  propose(namespace, cluster, changes) {
    const asked = { namespace, cluster, changes };
    if (this.state === "applying" || JSON.stringify(asked) === JSON.stringify(this.#asked)) return;
    this.#asked = asked;
    this.replan(this.state === "empty" ? 0 : TYPING_MILLIS);
  }

  replan(delay = 0) {
    clearTimeout(this.#timer);
    this.refusals = [];
    this.state = this.#asked.changes.length > 0 ? "planning" : "empty";
    if (this.state === "empty") this.plan = undefined;
    else this.#timer = setTimeout(() => this.#plan(this.#asked), delay);
  }

  async #plan(asked) {
    const path = `/apis/plans.cluster.x-k8s.io/v1alpha1/namespaces/${encodeURIComponent(asked.namespace)}/plans`;
    const body = { cluster: asked.cluster, changes: asked.changes.map(({ uid, ...change }) => change) };
    const outcome = await request(path, { method: "POST", body }).then(
      (plan) => ({ state: "planned", plan, refusals: plan.refusals ?? [] }),
      (error) => ({ state: "failed", plan: undefined, refusals: [{ message: error.message }] }),
    );
    if (asked === this.#asked) Object.assign(this, outcome);
    redraw();
  }

  /** Sends the planned changes in their order, and returns whether the API took them all. */
  async apply() {
    if (!this.ready) return false;
    this.state = "applying";
    redraw();
    const { namespace, changes } = this.#asked;
    for (const change of changes) {
      try {
        await discoverKinds();
        await write(namespace, change);
      } catch (error) {
        const causes = error.causes.length > 0 ? error.causes : [{ message: error.message }];
        this.refusals = causes.map((cause) => ({ ...cause, kind: change.kind, name: change.name }));
        this.state = "failed";
        redraw();
        return false;
      }
    }
    return true;
  }
}
