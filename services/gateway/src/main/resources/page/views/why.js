// The timeline of a cluster: each act with its reason, its author and the fields that it changed.
import { Timeline } from "../api/history.js";
import { repeat } from "../lit/directives/repeat.js";
import { html, nothing } from "../lit/lit-html.js";
import { authorOf, describeEntry, showValue, subjectOf } from "../model/timeline.js";
import { capitalized, clock, count, day } from "../model/words.js";
import { linkWith } from "./navigation.js";
import { redraw } from "./redraw.js";

const LEVELS = new Map([["request", "Requests"], ["act", "Decisions"], ["status", "Everything"]]);
const STEP = 60;
const FIRST_REASONS = 2;

const reasonView = (reason) => html`<p class="reason">${reason}</p>`;

/** @param {{path: string, before?: any, after?: any, hidden?: boolean}[]} changes */
export function fieldChanges(changes) {
  const values = ({ before, after, hidden }) => {
    if (hidden) return html`<i>changed; the value is not recorded</i>`;
    return html`${before === undefined ? nothing : html`<del>${showValue(before)}</del> → `}<ins>${showValue(after)}</ins>`;
  };
  return html`<ul class="changes">${changes.map((change) => html`<li><span>${change.path}</span> ${values(change)}</li>`)}</ul>`;
}

function changesOf({ changes = [], moreChanges = 0, level }) {
  if (changes.length === 0) return nothing;
  if (level !== "act" && changes.length <= 3) return fieldChanges(changes);
  return html`<details><summary>${count(changes.length + moreChanges, "field")}</summary>${fieldChanges(changes)}
    ${moreChanges > 0 ? html`<small>and ${moreChanges} more</small>` : nothing}</details>`;
}

function entryView(entry, previous, chosen, now) {
  const { title, reasons } = describeEntry(entry);
  const rest = reasons.slice(FIRST_REASONS);
  const time = Date.parse(entry.at);
  const place = time === chosen ? "chosen" : time > chosen ? "later" : "";
  return html`${day(entry.at) === day(previous?.at ?? now) ? nothing : html`<li class="day">${day(entry.at)}</li>`}
    <li class="entry ${entry.level} ${place}">
      <a class="at" data-step href=${linkWith({ at: entry.at })} title="Show the cluster at this moment">${clock(entry.at)}</a>
      <div>
        <p><b>${title}</b> <a class="subject" href=${linkWith({ object: subjectOf(entry) })}>${entry.object.kind} ${entry.object.name}</a></p>
        ${reasons.slice(0, FIRST_REASONS).map(reasonView)}
        <div class="by"><span title=${entry.by?.user ?? entry.cause?.user ?? nothing}>${authorOf(entry)}</span>
          ${rest.length > 0 ? html`<details><summary>${count(rest.length, "more reason")}</summary>${rest.map(reasonView)}</details>` : nothing}
          ${changesOf(entry)}</div>
      </div>
    </li>`;
}

export class Why {
  /** The newest entries. @type {Timeline} */
  recent;
  /** The entries up to a moment that is older than all recent ones. @type {Timeline | undefined} */
  #earlier;
  #stops = { recent: new AbortController(), earlier: new AbortController() };
  #limit = STEP;

  constructor(namespace, name, signal) {
    Object.assign(this, { namespace, name, signal });
  }

  get entries() {
    return (this.#earlier ?? this.recent).entries;
  }

  /** Follows the timeline that the address asks for. */
  follow(query, chosen) {
    const level = LEVELS.has(query.level) ? query.level : "act";
    if (this.recent?.selection.level !== level) {
      const about = this.recent?.about;
      this.recent = Object.assign(this.#start("recent", { level }), { about });
      this.#earlier = undefined;
    }
    const reaches = ({ entries, older }) => !older || chosen >= Date.parse(entries.at(-1)?.at);
    const { cluster, clusters = [] } = this.recent.about ?? {};
    // The moment may belong to an earlier cluster of the same name.
    const life = clusters.findLast(({ createdAt }) => Date.parse(createdAt) <= chosen) ?? cluster;
    if (chosen === undefined || (life?.uid === cluster?.uid && reaches(this.recent))) {
      this.#earlier = undefined;
      return;
    }
    const until = new Date(chosen).toISOString();
    const held = this.#earlier?.selection;
    const covered = held?.uid === life?.uid && (held?.until === until || (held?.until > until && reaches(this.#earlier)));
    if (!covered) this.#earlier = this.#start("earlier", { level, until, uid: life?.uid });
  }

  #start(slot, selection) {
    this.#stops[slot].abort();
    this.#stops[slot] = new AbortController();
    return new Timeline(this.namespace, this.name, selection, AbortSignal.any([this.signal, this.#stops[slot].signal]));
  }

  view(query, chosen, now) {
    const timeline = this.#earlier ?? this.recent;
    const fitting = query.object ? timeline.entries.filter((entry) => subjectOf(entry) === query.object) : timeline.entries;
    // In the past the list begins just above the chosen moment.
    const reached = chosen === undefined ? 0 : fitting.findIndex((entry) => Date.parse(entry.at) <= chosen);
    const from = Math.max(0, (reached < 0 ? fitting.length : reached) - 3);
    const shown = fitting.slice(from, from + this.#limit);
    const unshown = from + shown.length < fitting.length;
    const more = () => {
      this.#limit += STEP;
      if (!unshown) timeline.readOlder();
      redraw();
    };
    return html`<section class="card why" aria-label="Why">
      <header><h2>Why${query.object ? html` <small>this ${query.object.split("/")[0]} changed</small>` : nothing}</h2>
        <nav class="tabs" aria-label="Detail">${[...LEVELS].map(([level, title]) =>
          html`<a href=${linkWith({ level: level === "act" ? "" : level })} aria-current=${level === timeline.selection.level}>${title}</a>`)}</nav></header>
      <ol data-steps>
        ${from > 0 ? html`<li class="day">${from} later</li>` : nothing}
        ${repeat(shown, (entry) => entry.id, (entry, index) => entryView(entry, shown[index - 1], chosen, now))}
        <li class="end">${unshown || timeline.older ? html`<button @click=${more}>Show older</button>` : this.#end(timeline, shown)}</li>
      </ol>
    </section>`;
  }

  #end({ loaded, refusal, about }, shown) {
    if (!loaded) return "Loading…";
    if (refusal) return capitalized(refusal);
    return `${shown.length === 0 ? "Nothing is recorded." : "The history begins here."}${about ? ` It is kept for ${about.retention}.` : ""}`;
  }
}
