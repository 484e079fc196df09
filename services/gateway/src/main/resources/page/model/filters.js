// Selects and orders the rows of the fleet by the parameters of the address.
import { compareText } from "./objects.js";

/** @typedef {import("./summary.js").Summary} Summary */

/** The values of the parameter `show`. */
export const STATES = new Map([
  ["trouble", (row) => row.health === "failing" || row.health === "degraded"],
  ["changing", (row) => row.activity !== "" || row.health === "creating" || row.health === "deleting"],
  ["held", (row) => Boolean(row.rollout.waiting)],
  ["paused", (row) => row.health === "paused"],
  ["ready", (row) => row.health === "ready"],
]);

/** The parameters that must equal the row's field of the same name. */
export const FACETS = ["namespace", "provider", "version"];

const RANKS = ["failing", "degraded", "creating", "deleting", "changing", "paused", "ready"];
const rank = (row) => RANKS.indexOf(row.health === "ready" && row.activity ? "changing" : row.health);

/** The values of the parameter `sort`. A minus before one turns the order around. */
const ORDERS = new Map([
  ["health", (a, b) => rank(a) - rank(b)],
  ["name", (a, b) => compareText(a.name, b.name)],
  ["provider", (a, b) => compareText(a.provider, b.provider)],
  ["version", (a, b) => compareText(a.version, b.version)],
  ["machines", (a, b) => b.machines.desired - a.machines.desired],
  ["age", (a, b) => compareText(b.created, a.created)],
]);

/** Keeps the rows that have every word of `q` and every chosen facet. @param {Summary[]} rows */
export function search(rows, query) {
  const words = (query.q ?? "").toLowerCase().split(/\s+/).filter(Boolean);
  const facets = FACETS.filter((facet) => query[facet]);
  return rows.filter((row) => facets.every((facet) => row[facet] === query[facet]) && words.every((word) => row.words.includes(word)));
}

/** Keeps the rows in the state `show`, in the order `sort`. @param {Summary[]} rows */
export function arrange(rows, { show, sort = "" }) {
  const order = ORDERS.get(sort.replace(/^-/, "")) ?? ORDERS.get("health");
  const sign = sort.startsWith("-") ? -1 : 1;
  return rows.filter(STATES.get(show) ?? (() => true)).sort((a, b) => sign * order(a, b) || (a.order < b.order ? -1 : 1));
}

/** The different values of a facet. @param {Summary[]} rows */
export const facetValues = (rows, facet) => [...new Set(rows.map((row) => row[facet]))].filter(Boolean).sort(compareText);

/** The indexes of the rows to draw: those in view, and a few on both sides for scrolling and the Tab key. */
export function visibleRange(total, rowHeight, scrollTop, height) {
  const spare = 8;
  const size = Math.ceil(height / rowHeight) + 2 * spare;
  const from = Math.max(0, Math.min(Math.floor(scrollTop / rowHeight) - spare, total - size));
  return { from, to: Math.min(total, from + size) };
}
