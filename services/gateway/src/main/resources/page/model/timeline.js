// Puts the entries of a cluster's history into order and into words.
import { capitalized, spaced } from "./words.js";

/**
 * @typedef {object} Entry
 * @property {string} id
 * @property {string} at
 * @property {"Created" | "Changed" | "Deleted" | "Found" | "Left"} type
 * @property {"request" | "act" | "status"} level
 * @property {{kind: string, name: string}} object
 * @property {{reason: string, message: string}[]} [acts]
 * @property {{user?: string, displayName?: string, manager?: string, controller?: string}} [by]
 * @property {{user: string, displayName?: string, at: string, reason: string}} [cause]
 * @property {{path: string, before?: any, after?: any, hidden?: boolean}[]} [changes]
 */

/** Both lists as one, newest first, each entry once. @returns {Entry[]} */
export function mergeEntries(known, more) {
  const all = new Map([...known, ...more].map((entry) => [entry.id, entry]));
  return [...all.values()].sort((a, b) => (a.at === b.at ? b.id - a.id : a.at < b.at ? 1 : -1));
}

export const subjectOf = (entry) => `${entry.object.kind}/${entry.object.name}`;

/** The title of an entry, and the reasons for it. @param {Entry} entry */
export function describeEntry({ type, level, acts = [] }) {
  const title = type === "Changed" && acts.length > 0 ? spaced(acts[0].reason) : type;
  // The act of a request only repeats who made it.
  const reasons = level === "request" ? [] : acts.map((act) => act.message).filter(Boolean);
  return { title, reasons: [...new Set(reasons)].map(capitalized) };
}

/** Who made the change, and who asked for it. @param {Entry} entry */
export function authorOf({ by = {}, cause }) {
  const person = by.displayName ?? by.user;
  if (by.user) return by.manager ? `${person} with ${by.manager === "page" ? "the web UI" : by.manager}` : person;
  return [by.controller, cause?.user && `for ${cause.displayName ?? cause.user}`].filter(Boolean).join(" ");
}

/** A value of a changed field, as one short line. */
export function showValue(value) {
  if (value === undefined) return "none";
  const text = typeof value === "string" && value !== "" ? value : JSON.stringify(value);
  return text.length > 240 ? `${text.slice(0, 240)}…` : text;
}

/** The time of the entry before or after a moment; undefined if there is none. @param {Entry[]} entries */
export function neighbour(entries, time, direction) {
  const found = direction < 0 ? entries.find((entry) => Date.parse(entry.at) < time) : entries.findLast((entry) => Date.parse(entry.at) > time);
  return found?.at;
}

/** Counts the entries in equal slices of a span of time, and notes the slices with a user's request. */
export function histogram(entries, from, to, slices) {
  const bars = Array.from({ length: slices }, () => ({ count: 0, requested: false }));
  for (const entry of entries) {
    const bar = bars[Math.min(slices - 1, Math.floor(((Date.parse(entry.at) - from) / (to - from)) * slices))];
    if (!bar) continue;
    bar.count++;
    bar.requested ||= entry.level === "request";
  }
  return bars;
}
