// Shows the chosen object: its facts, its parts in the cloud, its conditions and its labels.
import { html, nothing } from "../lit/lit-html.js";
import { conditionsOf, describeVersion, isActivity } from "../model/objects.js";
import { locateMachine, partsOf } from "../model/parts.js";
import { isFault } from "../model/faults.js";
import { stateOf, TONES } from "../model/state.js";
import { partList } from "./domains.js";
import { badge, icon, since } from "./marks.js";
import { linkWith } from "./navigation.js";

function toneOf(found) {
  if (found.type === "Stalled") return found.status === "True" ? "bad" : "good";
  if (isActivity(found)) return found.status === "True" ? "busy" : "good";
  if (found.status === "True") return "good";
  return isFault(found) ? "bad" : "warn";
}

function conditionList(conditions, now) {
  return html`<ul class="conditions">${conditions.map((found) => html`<li>${icon(toneOf(found))}
    <span><b>${found.type}</b> <span class="muted">${found.status}${found.reason && found.reason !== found.type ? ` · ${found.reason}` : ""}</span></span>
    <span class="muted">${since(found.lastTransitionTime, now)}</span>
    ${found.message ? html`<p>${found.message}</p>` : nothing}</li>`)}</ul>`;
}

function body(object, objects, now) {
  const { metadata, spec, status } = object;
  const facts = [
    ["Chart", spec?.chartName],
    ["Version", describeVersion(object)],
    ["Helm release", spec?.releaseName && `${spec.namespace}/${spec.releaseName}`],
    ["Failure domain", locateMachine(object)],
    ["Node", status?.nodeRef?.name],
    ["Addresses", [...new Set(status?.addresses?.map((found) => found.address ?? found))].join("\n")],
    ["Provider ID", spec?.providerID],
    ["Location", status?.location ?? status?.path],
    ["SHA-256", status?.sha256],
  ].filter(([, value]) => value);
  const conditions = conditionsOf(object).toSorted((a, b) => TONES.indexOf(toneOf(a)) - TONES.indexOf(toneOf(b)));
  const fine = conditions.filter((found) => toneOf(found) === "good");
  const marks = Object.entries({ ...metadata.labels, ...metadata.annotations }).filter(([key]) => !key.endsWith("/last-applied-configuration"));
  return html`
    <p>${badge(stateOf(object, objects))} <span class="muted">created ${since(metadata.creationTimestamp, now)} ago</span></p>
    ${conditionList(conditions.filter((found) => !fine.includes(found)), now)}
    ${partList([...partsOf(object, objects), ...facts.map(([type, id]) => ({ type, id }))])}
    ${fine.length > 0 ? html`<details><summary>Healthy conditions (${fine.length})</summary>${conditionList(fine, now)}</details>` : nothing}
    ${marks.length > 0
      ? html`<details class="labels"><summary>Labels and annotations (${marks.length})</summary>
          ${partList(marks.map(([type, id]) => ({ type, id })))}</details>`
      : nothing}
    <details><summary>JSON</summary><pre tabindex="0">${JSON.stringify(object, null, 2)}</pre></details>`;
}

/** @param {string} key Kind/name */
export function details(key, objects, now) {
  const [kind, name] = key.split("/");
  const object = objects.get(key);
  return html`<section class="card details" aria-label="Selected object">
    <header><h2><span class="kind">${kind}</span> ${name}</h2>
      <a class="button plain" href=${linkWith({ object: "" })} data-key="Escape" aria-label="Close">${icon("close")}</a></header>
    ${object ? body(object, objects, now) : html`<p class="muted">The object does not exist at the selected time.</p>`}
  </section>`;
}
