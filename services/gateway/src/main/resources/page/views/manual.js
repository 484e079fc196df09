// Links to the manual that the gateway serves. A build without the manual shows none.
import { html, nothing } from "../lit/lit-html.js";
import { HAS_MANUAL } from "../model/build.js";

export const manualLink = () => (HAS_MANUAL ? html`<a class="button plain manual" href="/manual/" target="_blank">Manual</a>` : nothing);

/** @param {string | false | undefined} alert the alert whose runbook applies, if any */
export const runbookLink = (alert) =>
  HAS_MANUAL && alert ? html`<a class="runbook" href="/manual/guide/runbooks.html#${alert.toLowerCase()}" target="_blank">Open the runbook</a>` : nothing;
