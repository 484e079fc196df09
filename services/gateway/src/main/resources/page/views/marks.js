// Small signs that all screens use. Each tone has its own shape, so colour is never the only sign.
import { html, svg } from "../lit/lit-html.js";
import { age, day, clock } from "../model/words.js";

const SHAPES = {
  good: svg`<circle class="solid" cx="8" cy="8" r="6.5"/><path class="cut" d="M5.2 8.2l2 2 3.6-4"/>`,
  bad: svg`<rect class="solid" x="1.5" y="1.5" width="13" height="13" rx="3"/><path class="cut" d="M5.6 5.6l4.8 4.8m0-4.8l-4.8 4.8"/>`,
  warn: svg`<path class="solid" d="M6.9 2a1.3 1.3 0 012.2 0l6 10.5a1.3 1.3 0 01-1.1 2H2a1.3 1.3 0 01-1.1-2z"/><path class="cut" d="M8 6v3m0 2.6v.1"/>`,
  busy: svg`<circle cx="8" cy="8" r="5.7"/><path class="solid" d="M8 4.5a3.5 3.5 0 010 7z"/>`,
  idle: svg`<circle cx="8" cy="8" r="5.7"/><path d="M5.5 8h5"/>`,
  open: svg`<path d="M6 4l4 4-4 4"/>`,
  back: svg`<path d="M10 4L6 8l4 4"/>`,
  close: svg`<path d="M4 4l8 8m0-8l-8 8"/>`,
  search: svg`<circle cx="7" cy="7" r="4.5"/><path d="M10.5 10.5L14 14"/>`,
  theme: svg`<path d="M13.5 9.5A6 6 0 116.5 2.5a4.7 4.7 0 007 7z"/>`,
};

export const icon = (name) => html`<svg class="icon ${name}" viewBox="0 0 16 16" aria-hidden="true">${SHAPES[name]}</svg>`;

export const badge = ({ tone, title }) => html`<span class="badge ${tone}">${icon(tone)}${title}</span>`;

/** The age of something, with its exact time on hover. */
export const since = (time, now) => time && html`<time datetime=${time} title="${day(time)}, ${clock(time)}">${age(time, now)}</time>`;

/** A bar of finished and of begun work. */
export function meter(done, begun, total) {
  const share = (part) => `width: ${total > 0 ? Math.min(100, (100 * part) / total) : 0}%`;
  return html`<span class="meter" aria-hidden="true"><span class="done" .style=${share(done)}></span><span class="begun" .style=${share(begun)}></span></span>`;
}

/** Stands in for content that does not exist. */
export const blank = (title, text, action) => html`<div class="blank"><h2>${title}</h2><p>${text}</p>${action}</div>`;
