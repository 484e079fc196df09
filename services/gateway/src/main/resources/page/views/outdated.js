// The part of the safety report that shows old versions, Machines and images.
import { html, nothing } from "../lit/lit-html.js";
import { day } from "../model/words.js";
import { badge, icon } from "./marks.js";
import { clusterLink } from "./navigation.js";

/**
 * @typedef {"Urgent" | "Due" | "Unknown" | "Current"} Urgency
 * @typedef {{urgency: Urgency, text: string, object?: string, time?: string}} Cell
 * @typedef {{namespace: string, name: string, urgency: Urgency, version?: string, checks: Record<string, Cell>}} Row
 * @typedef {{urgency: Urgency, reason: string, message: string, next?: string, clusters: string[]}} Finding
 */

const MOST_ROWS = 100;
const MOST_FINDINGS = 20;
const MOST_NAMED = 3;
const TONES = { Urgent: "bad", Due: "warn", Unknown: "idle", Current: "good" };
const COLUMNS = { endOfLife: "End of life", machineAge: "Oldest Machine", imageAge: "Image age", image: "Image" };

/** @param {string} check @param {string} title @param {Cell} cell */
function showCell(check, title, { urgency, text, object, time }) {
  const hint = [object, time && day(time)].filter(Boolean).join(", ");
  return html`<span data-check=${check} title=${hint || nothing}><small>${title}</small>${urgency === "Current" ? text : badge({ tone: TONES[urgency], title: text })}</span>`;
}

/** @param {Row} row */
const showRow = ({ namespace, name, urgency, version = "unknown", checks }) => html`<li data-outdated="${namespace}/${name}">
  <div class="cells"><span class="name"><a href=${clusterLink(namespace, name)}>${name}</a> <small>${namespace}</small></span>${badge({ tone: TONES[urgency], title: urgency })}
    <span data-check="version"><small>Version</small>${version}</span>
    ${Object.entries(COLUMNS).map(([check, title]) => showCell(check, title, checks[check]))}</div></li>`;

/** @param {Finding} finding */
function showFinding({ urgency, reason, message, next, clusters }) {
  const more = clusters.length > MOST_NAMED ? ` and ${(clusters.length - MOST_NAMED).toLocaleString("en")} more` : "";
  return html`<li data-finding=${reason}>${icon(TONES[urgency])}
    <span><b>${clusters.slice(0, MOST_NAMED).join(", ")}${more}:</b> ${message} ${next ? html`<code>${next}</code>` : nothing}</span></li>`;
}

/** @param {number} count */
const showOthers = (count) => (count > 0 ? html`<p class="muted">Search to see the other ${count.toLocaleString("en")}.</p>` : nothing);

/**
 * @param {{clusters: Row[], findings: Finding[]}} outdated
 * @param {string} search in lower case
 */
export function outdatedCard(outdated, search) {
  const rows = outdated.clusters.filter(({ namespace, name }) => `${namespace}/${name}`.includes(search));
  if (rows.length === 0) return nothing;
  // A finding's command is for its first cluster.
  const findings = outdated.findings
    .map((finding) => ({ ...finding, next: finding.clusters[0].includes(search) ? finding.next : undefined, clusters: finding.clusters.filter((name) => name.includes(search)) }))
    .filter((finding) => finding.clusters.length > 0);
  return html`<section class="card outdated" aria-label="Versions and images">
    <h2>Versions and images <small class="muted">They do not affect the verdict.</small></h2>
    ${findings.length === 0 ? nothing : html`<ul class="findings">${findings.slice(0, MOST_FINDINGS).map(showFinding)}</ul>`}
    <div class="cells head" aria-hidden="true">${["Cluster", "State", "Version", ...Object.values(COLUMNS)].map((title) => html`<span>${title}</span>`)}</div>
    <ul class="judged">${rows.slice(0, MOST_ROWS).map(showRow)}</ul></section>${showOthers(rows.length - MOST_ROWS)}`;
}
