// Shows a plan: first the Machines that a change costs, then the objects and their fields.
import { html, nothing } from "../lit/lit-html.js";
import { age, count } from "../model/words.js";
import { refusals } from "./fields.js";
import { redraw } from "./redraw.js";
import { fieldChanges } from "./why.js";

const ACTIONS = [["Replace", "replaced", "warn"], ["Delete", "deleted", "bad"], ["Create", "created", "good"]];
const MOST_LINES = 100;

const total = (machines) => machines.reduce((sum, machine) => sum + (machine.count ?? 1), 0);

function machineLines(machines, tone) {
  return machines.slice(0, MOST_LINES).map(({ action, name, count: number, ownerName, reason }) => html`<li>
    <span class="verb ${tone}">${action}</span><span><b>${name || `${count(number, "machine")} of ${ownerName}`}</b> <small>${reason}</small></span></li>`);
}

/** What the deletion of a Cluster destroys beside its Machines, and the snapshot that stays. */
function losses({ cloud = [], remaining = [], keys = [], newestSnapshot }) {
  const list = (noun, where, items, verb = "Delete", tone = "bad") => items.length === 0 ? nothing : html`<details><summary>${count(items.length, noun)} ${where}</summary>
    <ul class="steps">${items.slice(0, MOST_LINES).map(({ type, id, detail }) => html`<li><span class="verb ${tone}">${verb}</span><span><span class="kind">${type}</span> ${id} <small>${detail}</small></span></li>`)}</ul></details>`;
  return html`${newestSnapshot ? html`<p>The snapshots are kept. The newest, <b>${newestSnapshot.name}</b>, is ${age(newestSnapshot.takenAt, Date.now())} old.</p>` : nothing}
    ${list("resource", "in the cloud", cloud)}${list("resource", "will remain in the cloud, and may cost money", remaining, "Keep", "")}${list("Secret", "with certificates and credentials", keys.map((id) => ({ type: "Secret", id })))}`;
}

function content({ machines = [], objects = [], notes = [], complete, destroys }) {
  const groups = ACTIONS.map(([action, done, tone]) => ({ done, tone, list: machines.filter((machine) => machine.action === action) }));
  const outcomes = groups.filter(({ list }) => list.length > 0).map(({ list, done }) => `${count(total(list), "machine")} will be ${done}.`);
  const safe = groups[0].list.length === 0 && groups[1].list.length === 0 && complete !== false;
  return html`<p class="outcome">${outcomes.join(" ")} ${safe ? "No machine will be replaced or deleted." : nothing}</p>
    ${notes.map((note) => html`<p class="muted">${note}</p>`)}
    <ul class="steps">${groups.map(({ list, tone }) => html`${machineLines(list, tone)}
      ${list.length > MOST_LINES ? html`<li><span></span><small>and ${list.length - MOST_LINES} more</small></li>` : nothing}`)}</ul>
    ${destroys ? losses(destroys) : nothing}
    ${objects.length === 0 ? nothing : html`<details ?open=${objects.length <= 2}><summary>${count(objects.length, "object")}</summary>
      <ul class="steps">${objects.slice(0, MOST_LINES).map(({ action, kind, name, fields = [] }) => html`<li><span class="verb">${action}</span>
        <div><span class="kind">${kind}</span> ${name}${action === "Change" ? fieldChanges(fields) : nothing}</div></li>`)}</ul></details>`}`;
}

/**
 * @param {import("../api/proposal.js").Proposal} proposal
 * @param {Map<string, string[]>} errors those under "" belong to no field, and show here
 * @param {string} invitation the text while there is nothing to plan
 */
export function planView(proposal, errors, invitation) {
  const { state, plan } = proposal;
  const again = () => {
    proposal.replan();
    redraw();
  };
  let body = html`<p class="muted">${state === "planning" ? "Planning…" : invitation}</p>`;
  if (state === "failed") body = html`<button type="button" @click=${again}>Plan again</button>`;
  else if (plan?.allowed) body = content(plan);
  else if (plan && state === "planned") body = html`<p class="muted">The API rejected this change. Nothing was changed.</p>`;
  return html`<section class="plan" data-plan=${state} aria-live="polite" aria-busy=${state === "planning"}><h3>Plan</h3>${refusals(errors.get(""))}${body}</section>`;
}
