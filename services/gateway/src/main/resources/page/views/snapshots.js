// Lists a cluster's snapshots with their schedules and stores, in the rows of the tree.
import { html, nothing } from "../lit/lit-html.js";
import { keyOf } from "../model/objects.js";
import { snapshotObjects, timeOf } from "../model/safeguards.js";
import { stateOf } from "../model/state.js";
import { count, mebibytes } from "../model/words.js";
import { icon, since } from "./marks.js";
import { linkWith } from "./navigation.js";

const NEWEST = 5;
const MOST_ROWS = 200;

const keeps = (keep = {}) => Object.entries(keep).map(([period, number]) => `${number} ${period}`).join(", ");

const NOTES = {
  EtcdRestore: ({ spec }) => [`from ${spec.snapshotName}`],
  EtcdSnapshotSchedule: ({ spec }) => [`every ${spec.every}`, spec.beforeUpgrade !== false && "before upgrades", keeps(spec.keep) && `keeps ${keeps(spec.keep)}`],
  SnapshotStore: ({ status }) => [status?.location],
  EtcdSnapshot: ({ spec, status }) => [status?.sizeBytes && mebibytes(status.sizeBytes), status?.kubernetesVersion, `in ${spec.storeName}`],
};

export function snapshotCard(cluster, objects, selected, now) {
  const { snapshots, schedules, stores, restores } = snapshotObjects(cluster, objects);
  const shown = [...restores, ...schedules, ...stores, ...snapshots.slice(0, NEWEST)];
  if (shown.length === 0) return nothing;
  const row = (object) => {
    const key = keyOf(object);
    const { tone, title, message } = stateOf(object, objects);
    const note = (tone !== "good" && message) || NOTES[object.kind](object).filter(Boolean).join(" · ");
    return html`<li class="node ${key === selected ? "selected" : ""}" data-object=${key} data-tone=${tone}>${icon(tone)}
      <span class="what"><a href=${linkWith({ object: key })}><span class="kind">${object.kind}</span> ${object.metadata.name}</a> <span class="note">${note}</span></span>
      <span class="state ${tone}">${title}</span><span class="age">${since(timeOf(object), now)}</span></li>`;
  };
  const older = snapshots.slice(NEWEST);
  return html`<section class="card snapshots" aria-label="Snapshots"><h2>Snapshots</h2>
    <ul>${shown.map(row)}</ul>
    ${older.length === 0 ? nothing : html`<details><summary>${count(older.length, "older snapshot")}</summary><ul>${older.slice(0, MOST_ROWS).map(row)}</ul>
      ${older.length > MOST_ROWS ? html`<small>and ${older.length - MOST_ROWS} more</small>` : nothing}</details>`}
  </section>`;
}
