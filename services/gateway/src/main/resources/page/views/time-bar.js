// Chooses a past moment: by a slider over the cluster's activity, act by act, or by date and time.
import { live } from "../lit/directives/live.js";
import { html, nothing } from "../lit/lit-html.js";
import { histogram, neighbour } from "../model/timeline.js";
import { moment } from "../model/words.js";
import { icon } from "./marks.js";
import { linkWith, setQuery } from "./navigation.js";

const SLICES = 120;
const POSITIONS = 500;

const iso = (time) => new Date(time).toISOString();

/** The value of an input of the type datetime-local. */
const localTime = (time) => iso(time - new Date(time).getTimezoneOffset() * 60_000).slice(0, 19);

let sliding;

/** Browsers limit how often a page may change its address, and each position costs a request. */
function slideTo(at) {
  clearTimeout(sliding);
  sliding = setTimeout(() => {
    sliding = undefined;
    setQuery({ at });
  }, 60);
}

function stepLink(at, key, name, shape) {
  if (at === undefined) return html`<span class="button plain" aria-hidden="true" data-disabled>${icon(shape)}</span>`;
  return html`<a class="button plain" href=${linkWith({ at })} data-key=${key} aria-label=${name} title="${name}: ${key}">${icon(shape)}</a>`;
}

/** @param {import("../api/history.js").Timeline} recent @param {number | undefined} chosen */
export function timeBar({ about, entries: all }, entries, chosen, now) {
  const begins = about ? Math.max(Date.parse(about.cluster?.createdAt) || 0, Date.parse(about.keptSince) || 0) : Date.parse(all.at(-1)?.at);
  if (!begins && chosen === undefined) return nothing;
  const from = Math.min(begins || chosen, chosen ?? now, now - 1000);
  const bars = histogram(all, from, now, SLICES);
  const most = Math.max(1, ...bars.map((bar) => bar.count));
  const position = String(Math.round((((chosen ?? now) - from) / (now - from)) * POSITIONS));
  const slide = ({ target: { valueAsNumber } }) => slideTo(valueAsNumber === POSITIONS ? "" : iso(from + (valueAsNumber / POSITIONS) * (now - from)));
  const enter = ({ target }) => target.value && new Date(target.value) < now && setQuery({ at: iso(target.value) });
  return html`<section class="time-bar card" aria-label="Time">
    <small>${moment(from, now)}</small>
    <div class="track">
      <div class="bars" aria-hidden="true">${bars.map((bar) =>
        html`<i class=${bar.requested ? "requested" : ""} .style=${`height: ${Math.sqrt(bar.count / most) * 100}%`}></i>`)}</div>
      <input type="range" aria-label="Moment" aria-valuetext=${chosen === undefined ? "Now" : moment(chosen, now)} max=${POSITIONS}
        .value=${sliding ? position : live(position)} @input=${slide}>
    </div>
    <div class="choice">
      ${stepLink(neighbour(entries, chosen ?? Infinity, -1), "[", "Previous event", "back")}
      ${stepLink(chosen === undefined ? undefined : neighbour(entries, chosen, 1), "]", "Next event", "open")}
      ${chosen === undefined
        ? html`<a class="button plain" href=${linkWith({ at: "1s" })}>Choose a time</a><b>Now</b>`
        : html`<input type="datetime-local" step="1" aria-label="Date and time" .value=${localTime(chosen)} @change=${enter}>
            <a class="button primary" href=${linkWith({ at: "" })} data-key=".">Back to now</a>`}
    </div>
  </section>`;
}
