// One cluster, live or at a past moment. Both are drawn by the same code from a map of objects.
import { Moment } from "../api/history.js";
import { LiveCluster } from "../api/live-cluster.js";
import { LiveWait } from "../api/live-wait.js";
import { html, nothing } from "../lit/lit-html.js";
import { condition, follow, isTrue } from "../model/objects.js";
import { rolloutObjects } from "../model/rollouts.js";
import { isProtected, newestSnapshot, pendingDeletions, rotationNotice, snapshotProblem, timeOf } from "../model/safeguards.js";
import { HEALTH, summarize } from "../model/summary.js";
import { buildTree, rolloutProgress } from "../model/tree.js";
import { toNotice } from "../model/waiting.js";
import { age, capitalized, moment } from "../model/words.js";
import { Actions } from "./actions.js";
import { details } from "./details.js";
import { domains } from "./domains.js";
import { holdCards } from "./holds.js";
import { runbookLink } from "./manual.js";
import { badge, blank, icon, meter } from "./marks.js";
import { linkWith } from "./navigation.js";
import { remember } from "./redraw.js";
import { snapshotCard } from "./snapshots.js";
import { timeBar } from "./time-bar.js";
import { TreeView } from "./tree.js";
import { Why } from "./why.js";

/** @param {import("../model/waiting.js").Notice} notice */
function sentence({ tone, text, since, detail, due, next = [], subject, alert }, then, now, name = "State", action = nothing) {
  return html`<section class="sentence ${tone}" aria-label=${name}>${icon(tone)}
    <div>
      <p class="says"><span aria-live="polite">${due?.overdue ? "Overdue: " : ""}${text}</span>${since ? html`<span class="when">, since ${moment(since, now)} (${age(since, then)}).</span>` : "."}</p>
      ${detail ? html`<p class="detail">${capitalized(detail)}</p>` : nothing}
      ${due ? html`<p class="detail">Progress ${due.overdue ? "was" : "is"} due by ${moment(due.time, now)} from ${due.responsible}.</p>` : nothing}
      ${next.map((step) => html`<p class="advice">${step.text}${step.effect === "Destroy" ? html`. <b>This cannot be undone</b>` : nothing}: <code>${step.command}</code></p>`)}
      <p class="advice links">${subject ? html`<a href=${linkWith({ object: subject })}>Show the ${subject.split("/")[0]}</a>` : nothing}${runbookLink(alert)}</p>
    </div>${action}
  </section>`;
}

/** @returns {import("../model/waiting.js").Notice} */
function deletionNotice(request, now) {
  const deleteAt = request.status?.deleteAt;
  if (isTrue(request, "Stalled")) return { tone: "warn", text: "The deletion of this cluster is on hold", detail: condition(request, "Stalled").message };
  return { tone: "warn", text: `This cluster will be deleted ${deleteAt ? `at ${moment(deleteAt, now)}` : `in ${request.spec.gracePeriod}`}` };
}

function progress(rows, cluster) {
  if (rows.length === 0) return nothing;
  const title = rows.some((row) => row.from) ? "Upgrade" : "Rollout";
  const name = ({ kind, metadata }) => (kind === cluster.spec.controlPlaneRef?.kind ? "Control plane" : metadata.name);
  return html`<section class="card progress"><h2>${title}</h2>${rows.map((row) => html`
    <div role="progressbar" aria-label=${name(row.object)} aria-valuenow=${row.done} aria-valuemax=${row.desired}>
      <b>${name(row.object)}</b><span class="muted">${row.from ? `${row.from} → ` : ""}${row.version}</span>
      ${meter(row.done, row.starting, row.desired)}<span>${row.queued ? "queued" : `${row.done} of ${row.desired} done`}</span>
    </div>`)}</section>`;
}

function facts(cluster, summary, snapshot, then) {
  const { host, port } = cluster.spec?.controlPlaneEndpoint ?? {};
  const all = [
    ["Provider", summary.provider],
    ["Version", summary.version],
    ["Class", summary.className],
    ["Machines", `${summary.machines.ready} of ${summary.machines.desired} ready`],
    ["Deletion", isProtected(cluster) && "protected"],
    ["Snapshot", snapshot && `${age(timeOf(snapshot), then)} old`],
    ["Endpoint", host && `${host}:${port}`],
  ];
  return html`<dl class="facts">${all.filter(([, value]) => value).map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>`;
}

export class ClusterScreen {
  #tree = new TreeView();
  #selected;

  constructor(namespace, name, signal) {
    Object.assign(this, { namespace, name, title: name });
    this.live = new LiveCluster(namespace, name, signal);
    this.moment = new Moment(namespace, name, signal);
    this.wait = new LiveWait(namespace, name, signal);
    this.why = new Why(namespace, name, signal);
    this.actions = new Actions(signal);
  }

  /** The minute is an argument because a long wait changes the verdict. */
  #analyze = remember((cluster, objects, minute, states) => {
    const tree = buildTree(cluster, objects);
    const time = minute * 60_000;
    const summary = summarize(cluster, time, follow(objects, cluster.spec?.controlPlaneRef)?.spec?.version);
    const safeguards = { snapshot: newestSnapshot(cluster, objects), problem: snapshotProblem(cluster, objects), deletions: pendingDeletions(cluster, objects) };
    return { ...safeguards, rotation: rotationNotice(objects), tree, summary, holds: rolloutObjects(cluster, objects, states), rollouts: rolloutProgress(tree, objects) };
  });

  #domains = remember(domains);

  view({ query }, now) {
    this.moment.choose(query.at ?? "");
    const past = Boolean(query.at && this.moment.objects);
    const { objects } = past ? this.moment : this.live;
    const then = (past && Date.parse(this.moment.at)) || now;
    const cluster = objects.get(`Cluster/${this.name}`);
    if (cluster && (past || this.live.complete)) this.wait.follow(objects, past ? this.moment.at : "");
    const wait = cluster && this.wait.answerAt(past ? this.moment.at : "");
    const analysis = cluster && this.#analyze(cluster, objects, Math.floor(then / 60_000), wait?.rollout);
    const chosen = query.at ? Date.parse(query.at) || then : undefined;
    this.why.follow(query, chosen);
    this.object = query.object;
    const snapshots = snapshotCard(cluster, objects, query.object, then);
    return html`<main tabindex="-1" class="cluster ${past ? "past" : ""}" data-view="cluster" data-at=${past ? this.moment.at : nothing}>
      <div class="title">
        <nav aria-label="Breadcrumb"><a href="#/">Fleet</a> / <a href="#/?namespace=${this.namespace}">${this.namespace}</a> /</nav>
        <h1>${this.name}</h1>
        ${analysis ? badge(HEALTH[analysis.summary.health === "ready" && wait?.overdue ? "degraded" : analysis.summary.health]) : nothing}
        ${cluster && !query.at ? this.actions.buttons(cluster, objects) : nothing}
        ${past && this.moment.at ? html`<span class="as-it-was">As it was at ${moment(then, now)}</span>` : nothing}
      </div>
      ${analysis ? facts(cluster, analysis.summary, analysis.snapshot, then) : nothing}
      ${wait ? sentence(toNotice(wait, objects), then, now) : nothing}
      ${wait?.hold ? sentence(toNotice(wait.hold, objects), then, now, "Hold") : nothing}
      ${analysis?.deletions.map((request) => sentence(deletionNotice(request, now), then, now, "Pending deletion", query.at ? nothing : this.actions.callOff(request)))}
      ${analysis?.problem ? sentence(analysis.problem, then, now, "Snapshot problem") : nothing}
      ${analysis?.rotation ? sentence(analysis.rotation, then, now, "Rotation") : nothing}
      ${timeBar(this.why.recent, this.why.entries, chosen, now)}
      <div class="columns">
        <div class="column">
          ${analysis
            ? html`${progress(analysis.rollouts, cluster)}${holdCards(analysis.holds, then)}${this.#tree.view(analysis.tree, objects, query.object, then)}
                ${snapshots}${this.#domains(cluster, objects, linkWith({}))}`
            : html`${this.#absence(past)}${snapshots}`}
        </div>
        <aside class="column">${query.object ? details(query.object, objects, then) : nothing}${this.why.view(query, chosen, now)}</aside>
      </div>
      ${this.actions.dialog(this.live.objects.get(`Cluster/${this.name}`), this.live.objects)}
    </main>`;
  }

  #absence(past) {
    if (past) return blank("No data for this time", capitalized(this.moment.refusal) || `Cluster ${this.name} did not exist then.`);
    if (!this.live.loaded) return html`<p class="muted" aria-busy="true">Loading…</p>`;
    if (this.live.refusal) return blank("No access", capitalized(this.live.refusal));
    if (this.why.entries.length > 0) return blank("This cluster no longer exists", "Its history is retained. Choose a time to see the cluster as it was.");
    return blank("No such cluster", `The namespace ${this.namespace} has no Cluster ${this.name}.`);
  }

  drawn() {
    this.actions.drawn();
    if (this.object !== this.#selected) document.querySelector(".details")?.scrollIntoView({ block: "nearest" });
    this.#selected = this.object;
  }
}
