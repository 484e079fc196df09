// Draws the Machines and the cloud's parts by failure domain.
import { html, nothing } from "../lit/lit-html.js";
import { follow, isControlPlane, keyOf } from "../model/objects.js";
import { locateMachine, partsOf } from "../model/parts.js";
import { machinesByDomain } from "../model/tree.js";
import { count } from "../model/words.js";
import { icon } from "./marks.js";
import { linkWith } from "./navigation.js";

/** A domain with more Machines shows each as a tile, and at most so many tiles. */
const MOST_CARDS = 6;
const MOST_TILES = 300;

/** @param {import("../model/parts.js").Part[]} parts */
export function partList(parts) {
  if (parts.length === 0) return nothing;
  return html`<dl class="parts">${parts.map(({ type, id, note }) => html`<div><dt>${type}${note ? html` <small>${note}</small>` : nothing}</dt><dd>${id}</dd></div>`)}</dl>`;
}

/** Names differ at their ends, so a card leaves out the cluster's name at the start. */
const shortName = ({ metadata: { name }, spec }) => (name.startsWith(`${spec?.clusterName}-`) ? name.slice(spec.clusterName.length + 1) : name);

function card({ object, state }, objects) {
  const [host] = partsOf(object, objects);
  const line = [isControlPlane(object) ? "Control plane" : "Worker", state.tone === "good" ? host?.note.split(" · ")[0] : state.title];
  return html`<a class="machine ${state.tone}" title=${object.metadata.name} href=${linkWith({ object: keyOf(object) })}>${icon(state.tone)}
    <b>${shortName(object)}</b><small>${line.filter(Boolean).join(" · ")}</small></a>`;
}

function tile({ object, state }) {
  const name = `${object.metadata.name}: ${state.title}`;
  return html`<a tabindex="-1" href=${linkWith({ object: keyOf(object) })} title=${name} aria-label=${name}>${icon(state.tone)}</a>`;
}

function domain({ name, machines }, parts, objects) {
  const cards = machines.length > MOST_CARDS ? machines.slice(0, MOST_CARDS - 2) : machines;
  const tiles = machines.slice(cards.length, MOST_TILES);
  const hidden = machines.length - cards.length - tiles.length;
  return html`<div class="domain" data-domain=${name}>
    <h3>${name || "No failure domain"} <small>${count(machines.length, "machine")}</small></h3>
    ${cards.map((machine) => card(machine, objects))}
    ${tiles.length > 0 ? html`<div class="tiles">${tiles.map(tile)}${hidden > 0 ? html`<small>and ${hidden} more</small>` : nothing}</div>` : nothing}
    ${partList(parts.filter((part) => name && part.domain === name))}
  </div>`;
}

export function domains(cluster, objects) {
  const all = machinesByDomain(cluster, objects, locateMachine);
  const parts = follow(objects, cluster.spec?.infrastructureRef) ? partsOf(cluster, objects) : [];
  const shared = parts.filter((part) => !part.domain || !all.some(({ name }) => name === part.domain));
  if (all.length === 0 && shared.length === 0) return nothing;
  return html`<section class="card" aria-label="Failure domains"><h2>Machines and cloud resources by failure domain</h2>
    <div class="domains">${all.map((found) => domain(found, parts, objects))}</div>
    ${shared.length > 0 ? html`<div class="shared"><h3>For the whole cluster</h3>${partList(shared)}</div>` : nothing}
  </section>`;
}
