// Draws the objects of a cluster as a tree.
import { repeat } from "../lit/directives/repeat.js";
import { html, nothing } from "../lit/lit-html.js";
import { describeVersion, isAddon } from "../model/objects.js";
import { partsOf } from "../model/parts.js";
import { cause, count } from "../model/words.js";
import { icon, since } from "./marks.js";
import { linkWith } from "./navigation.js";
import { redraw } from "./redraw.js";

/** A node shows this many children at first. Trouble sorts first, so it is among them. */
const FIRST_CHILDREN = 8;
const MORE_CHILDREN = 100;

function size({ spec, status }) {
  if (spec?.replicas !== undefined) return `${status?.readyReplicas ?? 0}/${spec.replicas}`;
  return status?.expectedMachines === undefined ? "" : `${status.currentHealthy ?? 0}/${status.expectedMachines}`;
}

/** A line about a node: its trouble, else its parts in the cloud. */
function note({ object, state, children }, objects) {
  if (state.tone !== "good") return children.some((child) => child.state.tone !== "good") && object.kind !== "Machine" ? "" : cause(state.message);
  const parts = object.kind === "Cluster" ? [] : partsOf(object, objects);
  return parts.length > 1 ? count(parts.length, "cloud resource") : parts[0]?.id;
}

export class TreeView {
  /** The nodes that the user has opened or closed. */
  #open = new Map();
  #limits = new Map();

  /** @param {import("../model/tree.js").Node} root */
  view(root, objects, selected, now) {
    return html`<section class="card tree" aria-label="Objects"><h2>Objects</h2>
      <ul data-steps>${this.#node(root, { objects, selected, now })}</ul></section>`;
  }

  #node(node, context) {
    const { key, object, state, children } = node;
    const open = this.#open.get(key) ?? (object.kind !== "Machine" || children.some((child) => child.key === context.selected));
    const fold = (wanted) => {
      this.#open.set(key, wanted);
      redraw();
    };
    const foldByKey = (event) => /^Arrow(Left|Right)$/.test(event.key) && !event.altKey && fold(event.key === "ArrowRight");
    const line = note(node, context.objects);
    const [kind, name] = isAddon(object) ? ["Add-on", object.spec.chartName] : [object.kind, object.metadata.name];
    return html`<li>
      <div class="node ${key === context.selected ? "selected" : ""}" data-object=${key} data-tone=${state.tone}>
        ${children.length > 0
          ? html`<button class="fold" tabindex="-1" aria-expanded=${open} aria-label="Objects of ${key}" @click=${() => fold(!open)}>${icon("open")}</button>`
          : html`<span class="fold"></span>`}
        ${icon(state.tone)}
        <span class="what">
          <a data-step href=${linkWith({ object: key })} aria-expanded=${children.length > 0 ? open : nothing} @keydown=${foldByKey}>
            <span class="kind">${kind}</span> ${name}</a>
          <span class="note">${line}</span>
        </span>
        <span class="state ${state.tone}">${state.title}</span>
        <span class="size">${size(object) || describeVersion(object)}</span>
        <span class="age">${since(state.since, context.now)}</span>
      </div>
      ${open && children.length > 0 ? this.#children(node, context) : nothing}
    </li>`;
  }

  #children({ key, object, children }, context) {
    const limit = this.#limits.get(key) ?? (object.kind === "Cluster" ? MORE_CHILDREN : FIRST_CHILDREN);
    const more = () => {
      this.#limits.set(key, limit + MORE_CHILDREN);
      redraw();
    };
    return html`<ul>
      ${repeat(children.slice(0, limit), (child) => child.key, (child) => this.#node(child, context))}
      ${children.length > limit ? html`<li><button class="plain more" data-step @click=${more}>Show more of the other ${children.length - limit}</button></li>` : nothing}
    </ul>`;
  }
}
