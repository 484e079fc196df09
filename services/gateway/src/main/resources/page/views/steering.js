// The buttons of a rollout. Those that can let machines be replaced ask first.
import { CLUSTER, kindOf } from "../api/kinds.js";
import { may } from "../api/rights.js";
import { steer } from "../api/steering.js";
import { html, nothing } from "../lit/lit-html.js";
import { approving, isPolicyPaused, pausing, skipping } from "../model/rollouts.js";
import { count } from "../model/words.js";
import { refusals } from "./fields.js";
import { drawNow, redraw } from "./redraw.js";

export class Steering {
  /** The act that the dialog asks about. */
  #asked;
  #problem = "";

  pauseButton(policy) {
    if (!isPolicyPaused(policy)) return this.#button({ policy, verb: "Pause", write: pausing(true) });
    return this.#button({ policy, verb: "Resume", subject: policy.metadata.name, write: pausing(false), effect: () => "The pending changes continue to roll out, stage by stage." });
  }

  approveButton(policy, { status, members }) {
    if (!status.changeToApprove) return nothing;
    const effect = () => {
      const held = members.filter(({ row, state }) => row.rollout.waiting && state !== "Skipped");
      const machines = `${held.length < status.held ? "at least " : ""}${count(held.reduce((sum, { row }) => sum + row.rollout.machines, 0), "machine")}`;
      return `When the rollout reaches this stage, it changes ${machines} in ${count(status.held, "cluster")}. A later change needs another approval.`;
    };
    return this.#button({ policy, verb: "Approve", subject: `stage ${status.name}`, write: approving(status), effect }, status.phase === "AwaitingApproval" ? "primary" : "");
  }

  skipButton(policy, { row, state }) {
    if (state === "UpToDate") return nothing;
    const skips = state !== "Skipped";
    const effect = () => (skips ? "The rollout continues without this cluster, even if it has failed." : "The cluster is updated with its stage, and later stages wait for it.");
    return this.#button({ policy, verb: skips ? "Skip" : "Include", subject: row.name, write: skipping(row.id, row.rollout.change, skips), effect }, "plain");
  }

  #button(act, style = "") {
    const { namespace, name } = act.policy.metadata;
    const rights = [may("patch", kindOf(act.policy), namespace, name), may("patch", CLUSTER, namespace)];
    if (!rights.every(Boolean)) return nothing;
    const label = act.subject ? `${act.verb} ${act.subject}` : nothing;
    return html`<button class=${style} aria-label=${label} @click=${() => (act.effect ? this.#ask(act) : this.#send(act))}>${act.verb}</button>`;
  }

  #ask(act) {
    this.#asked = act;
    this.#problem = "";
    drawNow();
    document.querySelector("dialog").showModal();
  }

  async #send({ policy, write }) {
    this.#problem = await steer(policy, write).then(() => "", (error) => error.message);
    if (this.#problem) redraw();
    else this.#close();
  }

  #close = () => {
    document.querySelector("dialog")?.close();
    this.#asked = undefined;
    this.#problem = "";
    redraw();
  };

  /** The open question, and the refusal of the last act. */
  view() {
    const act = this.#asked;
    const problem = this.#problem ? refusals([this.#problem]) : nothing;
    if (!act) return problem;
    const submit = (event) => {
      event.preventDefault();
      this.#send(act);
    };
    return html`<dialog aria-labelledby="dialog-title" @close=${this.#close}><form @submit=${submit}>
      <h2 id="dialog-title">${act.verb} ${act.subject}</h2>
      <p>${act.effect()}</p>${problem}
      <footer><button type="button" @click=${this.#close}>Cancel</button><button type="submit" class="primary">${act.verb}</button></footer>
    </form></dialog>`;
  }
}
