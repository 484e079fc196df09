// The stages of every RolloutPolicy, live. A stage draws only the clusters that matter most, and links to the rest.
import { repeat } from "../lit/directives/repeat.js";
import { html, nothing } from "../lit/lit-html.js";
import { compareText } from "../model/objects.js";
import { arrangeRollouts, CLUSTER_STATES, describedStage, describePolicy, idOf } from "../model/rollouts.js";
import { formatRoute } from "../model/route.js";
import { TONES } from "../model/state.js";
import { capitalized, count, moment, readable, selectorText, spaced } from "../model/words.js";
import { windowLine } from "./holds.js";
import { runbookLink } from "./manual.js";
import { badge, blank, icon } from "./marks.js";
import { clusterLink, setQuery } from "./navigation.js";
import { remember } from "./redraw.js";
import { Steering } from "./steering.js";

const MOST_CLUSTERS = 8;
const MOST_OBJECTS = 20;
const PHASE_TONES = { Empty: "warn", AwaitingApproval: "warn", Rolling: "busy", Soaking: "busy", Failed: "bad", Complete: "good" };
const COUNTS = [["upToDate", "up to date", "good"], ["rolling", "rolling", "busy"], ["failed", "failed", "bad"], ["skipped", "skipped", "idle"], ["held", "held", "held"]];

const byTone = (a, b) => TONES.indexOf(describePolicy(a).tone) - TONES.indexOf(describePolicy(b).tone);

/** The policies whose states the gateway has reported. */
const worstFirst = (policies, states) => policies
  .filter(({ metadata }) => states.has(idOf(metadata)))
  .sort((a, b) => byTone(states.get(idOf(a.metadata)), states.get(idOf(b.metadata))) || compareText(idOf(a.metadata), idOf(b.metadata)));

/** The fleet's link to this screen, with the state of the policy that needs attention most. */
export function rolloutsLink(states) {
  const state = states.size > 0 ? describePolicy([...states.values()].sort(byTone)[0]) : undefined;
  return html`<a class="button" href="#/rollouts" data-key="r">Rollouts${state && state.tone !== "good" ? badge(state) : nothing}</a>`;
}

function clusterLines(members, link, now, action = () => nothing) {
  const line = (member) => {
    const { row, state, message } = member;
    const { machines, version, stage, policy } = row.rollout;
    const why = link.q ? message.replace(` in stage ${stage} of RolloutPolicy ${policy}`, "") : message;
    return html`<li data-cluster=${row.id}>
      <span><a data-step href=${clusterLink(row.namespace, row.name)}>${row.name}</a> <small>${row.namespace}</small></span>${badge(CLUSTER_STATES[state])}
      <span class="muted">${readable(why || row.problem || row.activity, now)}</span>
      <span class="size">${machines > 0 ? count(machines, "machine") : ""}${version ? ` → ${version}` : ""}</span><span>${action(member)}</span></li>`;
  };
  return html`<ul class="lines members">${repeat(members.slice(0, MOST_CLUSTERS), ({ row }) => row.id, line)}
    ${members.length > MOST_CLUSTERS ? html`<li><a href=${formatRoute({ view: "fleet", query: link })}>${count(members.length - MOST_CLUSTERS, "more cluster")}</a></li>` : nothing}</ul>`;
}

function tally(status) {
  const parts = COUNTS.filter(([field]) => status[field] > 0);
  return html`<div class="tally">
    <span class="meter" aria-hidden="true">${parts.map(([field, , tone]) => html`<span class=${tone} .style=${`flex: ${status[field]}`}></span>`)}</span>
    <small>${parts.map(([field, word]) => `${status[field].toLocaleString("en")} ${word}`).join(" · ") || "no clusters"}</small></div>`;
}

const rest = (list) => (list.length > MOST_OBJECTS ? html`<p class="muted">Search to see the other ${list.length - MOST_OBJECTS}.</p>` : nothing);

export class RolloutsScreen {
  title = "Rollouts";
  #steering = new Steering();

  /** @param {import("../api/live-fleet.js").LiveFleet} fleet */
  constructor(fleet) {
    this.fleet = fleet;
  }

  #arrange = remember((policies, rows, text) => {
    const { rollouts, others } = arrangeRollouts(worstFirst(policies, this.fleet.rollouts.policies), rows);
    const fitting = (members) => members.filter(({ row }) => row.words.includes(text));
    const found = rollouts.map(({ policy, stages }) => ({ policy, stages: stages.map((stage) => ({ ...stage, shown: fitting(stage.members) })) }));
    return { rollouts: found.filter(({ policy, stages }) => idOf(policy.metadata).includes(text) || stages.some(({ shown }) => shown.length > 0)), others: fitting(others) };
  });

  view({ query }, now) {
    const text = (query.q ?? "").trim().toLowerCase();
    const policies = this.fleet.shared("RolloutPolicy");
    const windows = this.fleet.shared("MaintenanceWindow").items.filter(({ metadata }) => idOf(metadata).includes(text));
    const { rollouts, others } = this.#arrange(policies.items, this.fleet.rows(now), text);
    const loaded = this.fleet.loaded && policies.loaded && this.fleet.rollouts.loaded;
    const absence = policies.refusal ? blank("No access", capitalized(policies.refusal)) : blank("No rollout policy", "A RolloutPolicy rolls out a change to clusters in stages, and stops if a cluster fails.");
    return html`<main tabindex="-1" class="rollouts" data-view="rollouts" data-steps aria-busy=${!loaded}>
      <div class="title"><nav aria-label="Breadcrumb"><a href="#/">Fleet</a> /</nav><h1>Rollouts</h1>
        <label class="search">${icon("search")}<input type="search" data-key="/" aria-label="Search" placeholder="Cluster, policy or window" .value=${query.q ?? ""}
          @input=${(event) => setQuery({ q: event.target.value })}><kbd>/</kbd></label></div>
      ${this.#steering.view()}
      ${loaded && policies.items.length === 0 ? absence : nothing}
      ${repeat(rollouts.slice(0, MOST_OBJECTS), ({ policy }) => policy.metadata.uid, (rollout) => this.#policy(rollout, now))}${rest(rollouts)}
      ${windows.length === 0 ? nothing : html`<section class="card holds" aria-label="Maintenance windows"><h2>Maintenance windows</h2>
        <ul class="lines">${windows.slice(0, MOST_OBJECTS).map((found) => windowLine(found, now))}</ul></section>${rest(windows)}`}
      ${loaded ? this.#others(others, now) : nothing}
    </main>`;
  }

  #others(members, now) {
    const { free = [], hidden = [] } = Object.groupBy(members, ({ row }) => (row.rollout.policy ? "hidden" : "free"));
    const card = (title, list, link) => list.length === 0 ? nothing : html`<section class="card holds" aria-label=${title}><h2>${title}</h2>${clusterLines(list, link, now)}</section>`;
    return html`${card("Under a policy that you cannot read", hidden, {})}${card("Not in any stage", free, { q: "stage:none" })}`;
  }

  #policy({ policy, stages }, now) {
    const { metadata, status: { startedAt, finishedAt } = {} } = policy;
    const state = describePolicy(this.fleet.rollouts.policies.get(idOf(metadata)));
    const when = finishedAt ? `ended ${moment(finishedAt, now)}` : startedAt && `began ${moment(startedAt, now)}`;
    return html`<section class="card policy" data-policy=${idOf(metadata)}>
      <header><h2>${metadata.name} <small>${[metadata.namespace, when].filter(Boolean).join(" · ")}</small></h2>${this.#steering.pauseButton(policy)}</header>
      <div class="sentence ${state.tone}">${icon(state.tone)}<div><p class="says" aria-live="polite">${state.title}</p><p class="detail">${readable(state.message, now)}</p></div></div>
      <ol>${stages.map((stage, index) => this.#stage(policy, stage, index, now))}</ol>
    </section>`;
  }

  #stage(policy, stage, index, now) {
    const { spec, status, shown } = stage;
    const rules = [selectorText(spec.clusterSelector) || (index > 0 ? "the rest" : "all clusters"), `${spec.maxConcurrent ?? 1} at once`, spec.soak && `soaks ${spec.soak}`, spec.approval === "Manual" && "requires approval"];
    return html`<li class="stage" data-stage=${spec.name}>
      <header>
        <div><h3>${index + 1}. ${spec.name}</h3><small>${rules.filter(Boolean).join(" · ")}</small></div>
        ${badge({ tone: PHASE_TONES[status.phase] ?? "idle", title: spaced(status.phase ?? "Waiting") })}
        <span>${describedStage(policy) === spec.name ? "" : readable(status.message ?? "", now)} ${runbookLink(status.phase === "Failed" && "CapiRolloutStalled")}</span>${tally(status)}<span>${this.#steering.approveButton(policy, stage)}</span>
      </header>
      ${clusterLines(shown, { q: `stage:${idOf(policy.metadata)}/${spec.name}/` }, now, (member) => this.#steering.skipButton(policy, member))}
    </li>`;
  }
}
