// The certificates of the fleet, the earliest end first.
import { html, nothing } from "../lit/lit-html.js";
import { certificatesOf, timeLeft } from "../model/certificates.js";
import { CORE } from "../model/objects.js";
import { capitalized, count, day } from "../model/words.js";
import { badge, blank, icon } from "./marks.js";
import { clusterLink, setQuery } from "./navigation.js";
import { remember } from "./redraw.js";

const MOST_ROWS = 200;

export class CertificatesScreen {
  title = "Certificates";

  /** @param {import("../api/live-fleet.js").LiveFleet} fleet */
  constructor(fleet) {
    this.fleet = fleet;
  }

  #find = remember((controlPlanes, machines, text) =>
    certificatesOf(controlPlanes, machines).filter(({ namespace, cluster, holder }) => `${namespace}/${cluster} ${holder}`.toLowerCase().includes(text)));

  view({ query }, now) {
    const controlPlanes = this.fleet.shared("KubeadmControlPlane", `controlplane.${CORE}`);
    const machines = this.fleet.shared("Machine", CORE, { labelSelector: `${CORE}/control-plane` });
    const loaded = controlPlanes.loaded && machines.loaded;
    const found = this.#find(controlPlanes.items, machines.items, (query.q ?? "").trim().toLowerCase());
    const refusal = controlPlanes.refusal || machines.refusal;
    const line = ({ namespace, cluster, title, holder, end }) => html`<li data-holder=${holder}>
      <span><a data-step href=${clusterLink(namespace, cluster)}>${cluster}</a> <small>${namespace}</small></span>${badge(timeLeft(end, now))}
      <span>${title} <span class="muted">${holder} · expires ${day(end)}</span></span></li>`;
    return html`<main tabindex="-1" class="rollouts" data-view="certificates" data-steps aria-busy=${!loaded}>
      <div class="title"><nav aria-label="Breadcrumb"><a href="#/">Fleet</a> /</nav><h1>Certificates</h1>
        <label class="search">${icon("search")}<input type="search" data-key="/" aria-label="Search" placeholder="Cluster, Secret or Machine" .value=${query.q ?? ""}
          @input=${(event) => setQuery({ q: event.target.value })}><kbd>/</kbd></label></div>
      ${refusal ? blank("No access", capitalized(refusal)) : loaded && found.length === 0 ? blank("No certificates", "Certificates are listed for clusters that have a KubeadmControlPlane.") : nothing}
      ${found.length === 0 ? nothing : html`<section class="card holds" aria-label="Certificates"><h2>${count(found.length, "certificate")}</h2>
        <ul class="lines">${found.slice(0, MOST_ROWS).map(line)}</ul></section>`}
      ${found.length > MOST_ROWS ? html`<p class="muted">Search to see the other ${found.length - MOST_ROWS}.</p>` : nothing}
    </main>`;
  }
}
