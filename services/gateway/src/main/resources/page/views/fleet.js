// Every cluster in one table. Only the rows in view are in the document.
import { listDeleted } from "../api/history.js";
import { CLUSTER } from "../api/kinds.js";
import { may } from "../api/rights.js";
import { session } from "../api/session.js";
import { live } from "../lit/directives/live.js";
import { repeat } from "../lit/directives/repeat.js";
import { html, nothing } from "../lit/lit-html.js";
import { arrange, FACETS, facetValues, search, STATES, visibleRange } from "../model/filters.js";
import { HEALTH } from "../model/summary.js";
import { capitalized, count } from "../model/words.js";
import { badge, blank, icon, meter, since } from "./marks.js";
import { clusterLink, linkWith, setQuery } from "./navigation.js";
import { redraw, remember } from "./redraw.js";
import { rolloutsLink } from "./rollouts.js";

const COLUMNS = [["name", "Cluster"], ["health", "Health"], ["", "What is happening"], ["provider", "Provider"], ["version", "Version"], ["machines", "Machines"], ["age", "Age"]];
const TONES = { trouble: "bad", changing: "busy", held: "idle", paused: "idle", ready: "good" };
/** The page asks for the right to create in at most this many namespaces. */
const MOST_REVIEWS = 10;

function row(cluster, marks, index, height, now) {
  const { machines, version, oldestVersion, rollout: { waiting } } = cluster;
  const held = waiting && !cluster.activity && !cluster.problem;
  const { activity, problem } = held ? { activity: "Change held", problem: waiting.message } : cluster;
  return html`<div class="row" role="row" aria-rowindex=${index + 2} data-cluster=${cluster.id} .style=${`top: ${index * height}px`}>
    <span class="name" role="cell"><a data-step href=${clusterLink(cluster.namespace, cluster.name)}>${cluster.name}</a><small>${cluster.namespace}</small></span>
    <span class="health" role="cell">${badge(HEALTH[cluster.health])}</span>
    <span class="happening" role="cell">${marks.map(badge)}${activity ? html`<span class="activity">${activity}</span>` : nothing}${problem}</span>
    <span class="provider" role="cell">${cluster.provider}</span>
    <span class="version" role="cell">${oldestVersion === version ? nothing : html`<small>${oldestVersion} → </small>`}${version}</span>
    <span class="machines" role="cell">${meter(machines.ready, machines.present - machines.ready, Math.max(machines.desired, machines.present))}${machines.ready}/${machines.desired}</span>
    <span class="age" role="cell">${since(cluster.created, now)}</span>
  </div>`;
}

function heading([key, title], sort = "health") {
  if (!key) return html`<span class="happening" role="columnheader">${title}</span>`;
  const order = { [key]: "ascending", [`-${key}`]: "descending" }[sort];
  return html`<span class=${key} role="columnheader" aria-sort=${order ?? nothing}>
    <a href=${linkWith({ sort: sort === key ? `-${key}` : key })}>${title}</a></span>`;
}

function facet(name, values, chosen = "") {
  if (values.length < 2 && !chosen) return nothing;
  return html`<select aria-label=${capitalized(name)} @change=${(event) => setQuery({ [name]: event.target.value })}>
    <option value="" .selected=${live(!chosen)}>All ${name}s</option>
    ${[...new Set([...values, chosen])].filter(Boolean).map((value) => html`<option value=${value} .selected=${live(value === chosen)}>${value}</option>`)}
  </select>`;
}

export class FleetScreen {
  title = "Fleet";
  #deleted;

  /** @param {import("../api/live-fleet.js").LiveFleet} fleet */
  constructor(fleet, signal) {
    Object.assign(this, { fleet, signal });
  }

  #select = remember((all, parameters) => {
    const query = JSON.parse(parameters);
    const found = search(all, query);
    return {
      found,
      rows: arrange(found, query),
      counts: new Map([...STATES].map(([name, test]) => [name, found.filter(test).length])),
      facets: new Map(FACETS.map((name) => [name, facetValues(all, name)])),
      machines: all.reduce((sum, cluster) => sum + cluster.machines.present, 0),
    };
  });

  view({ query }, now) {
    const all = this.fleet.rows(now);
    const { found, rows, counts, facets, machines } = this.#select(all, JSON.stringify(query));
    const { loaded } = this.fleet;
    const places = [...new Set([...session.namespaces, ...facets.get("namespace")])].slice(0, MOST_REVIEWS);
    // One question at a time: the first Yes is enough.
    const mayCreate = places.values().map((namespace) => may("create", CLUSTER, namespace)).find((answer) => answer !== false);
    const tab = (name, title, number) => html`<a href=${linkWith({ show: name })} aria-current=${(query.show ?? "") === name}>
      ${TONES[name] && number > 0 ? icon(TONES[name]) : nothing}${title}${number === undefined ? nothing : html`<b>${number.toLocaleString("en")}</b>`}</a>`;
    if (query.show !== "deleted") this.#deleted = undefined;
    return html`<main tabindex="-1" class="fleet" data-view="fleet" data-clusters=${loaded ? all.length : nothing} aria-busy=${!loaded}>
      <div class="title">
        <h1>Fleet</h1>
        <span class="muted">${loaded ? `${count(all.length, "cluster")} with ${count(machines, "machine")}` : "Loading…"}</span>
        <div class="actions">
          <a class="button" href="#/safety">Safety</a>
          <a class="button" href="#/certificates">Certificates</a>
          ${rolloutsLink(this.fleet.rollouts.policies)}
          ${mayCreate ? html`<a class="button primary" href="#/new" data-key="n">New cluster</a>` : nothing}
        </div>
      </div>
      <div class="filters">
        <nav class="tabs" aria-label="State">
          ${tab("", "All", found.length)}${[...counts].map(([name, number]) => tab(name, capitalized(name), number))}${tab("deleted", "Deleted")}
        </nav>
        <label class="search">${icon("search")}
          <input type="search" data-key="/" aria-label="Search" placeholder="Name, label or message" .value=${live(query.q ?? "")}
            @input=${(event) => setQuery({ q: event.target.value })}><kbd>/</kbd></label>
        ${query.show === "deleted" ? nothing : FACETS.map((name) => facet(name, facets.get(name), query[name]))}
      </div>
      ${query.show === "deleted" ? this.#deletedTable(query, now) : this.#table(rows, all, query, now)}
    </main>`;
  }

  #table(rows, all, query, now) {
    if (this.fleet.loaded && rows.length === 0) {
      if (all.length > 0) return blank("No matching clusters", "No cluster matches this search and these filters.", html`<a class="button" href="#/">Show all</a>`);
      if (session.namespaces.length === 0) return blank("No permissions", `${session.user.user} cannot list Clusters in any namespace. Ask an administrator for the view role.`);
      return blank("No clusters yet", "A cluster appears here as soon as somebody creates it.");
    }
    const height = parseFloat(getComputedStyle(document.documentElement).getPropertyValue("--row"));
    const { from, to } = visibleRange(rows.length, height, document.querySelector(".table")?.scrollTop ?? 0, innerHeight);
    return html`<div class="table card" role="table" aria-label="Clusters" aria-rowcount=${rows.length + 1} @scroll=${redraw}>
      <div class="row head" role="row" aria-rowindex="1">${COLUMNS.map((column) => heading(column, query.sort))}</div>
      <div class="rows" role="rowgroup" data-steps .style=${`height: ${rows.length * height}px`}>
        ${repeat(rows.slice(from, to), (cluster) => cluster.id, (cluster, index) => row(cluster, this.fleet.loaded ? this.fleet.marks(cluster.id) : [], from + index, height, now))}
      </div>
    </div>`;
  }

  #deletedTable({ q = "" }, now) {
    if (!this.#deleted) {
      const deleted = (this.#deleted = {});
      listDeleted(session.namespaces, this.signal).then((items) => (deleted.items = items), (error) => (deleted.problem = error.message)).then(redraw);
    }
    if (this.#deleted.problem) return blank("No history", capitalized(this.#deleted.problem));
    const items = this.#deleted.items?.filter((item) => `${item.namespace}/${item.name}`.includes(q.trim().toLowerCase()));
    if (items?.length === 0) return blank("No deleted clusters", "A deleted cluster stays here as long as its history is kept.");
    const lastMoment = (item) => new Date(Date.parse(item.deletedAt) - 1).toISOString();
    return html`<ul class="card deleted" data-steps>${items?.slice(0, 200).map((item) => html`<li>
      <a data-step href=${clusterLink(item.namespace, item.name, { at: lastMoment(item) })}>${item.name}</a><small>${item.namespace}</small>
      <span class="muted">deleted ${since(item.deletedAt, now)} ago</span></li>`)}</ul>`;
  }
}
