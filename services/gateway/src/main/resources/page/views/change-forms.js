// The forms that change a cluster. Each turns the cluster and a draft into inputs and writes.
import { kindOf } from "../api/kinds.js";
import { may } from "../api/rights.js";
import { html, nothing } from "../lit/lit-html.js";
import { remove, removeLater, scalableGroups, scale, setPaused, setVariables } from "../model/changes.js";
import { OPERATIONS } from "../model/objects.js";
import { pendingDeletions } from "../model/safeguards.js";
import { draftOf, readVariables, variableFields } from "../model/schema-form.js";
import { field, readCount, variableInput, variableInputs } from "./fields.js";

/**
 * @typedef {object} ChangeForm
 * @property {string} verb
 * @property {import("../model/changes.js").Change[]} changes
 * @property {(form: import("./fields.js").Form) => unknown} view
 * @property {{id: string, fields: string[]}[]} [inputs] the API's fields that each input sets
 * @property {Map<string, string[]>} [errors] about text that is no value
 * @property {string} [invitation]
 * @property {boolean} [unconfirmed]
 * @property {boolean} [destructive]
 */

/** @returns {ChangeForm} */
export function scaleForm({ cluster, objects, draft, touched }) {
  const groups = scalableGroups(cluster, objects);
  const errors = new Map();
  groups.filter(({ id }) => !touched.has(id)).forEach(({ id, replicas }) => draft.set(id, String(replicas ?? "")));
  const sizes = new Map(groups.filter(({ id }) => touched.has(id)).map(({ id }) => [id, readCount(draft, id, errors)]));
  const hint = ({ replicas }) => (replicas === undefined ? "Not set, so the autoscaler or the default determines the count." : `Currently ${replicas}.`);
  return {
    verb: "Scale",
    inputs: groups,
    errors,
    changes: scale(groups, sizes),
    invitation: "Change a number to see the plan.",
    view: (form) => html`<div class="grid">${groups.map((group) => field(form, { id: group.id, label: group.title, type: "count", hint: hint(group) }))}</div>`,
  };
}

/** @returns {ChangeForm} */
export function variablesForm({ cluster, draft, touched, clusterClass, classProblem }) {
  if (!clusterClass) return { verb: "Change", changes: [], invitation: classProblem ?? "Loading the ClusterClass…", view: () => nothing };
  if (touched.size === 0) draftOf(clusterClass, cluster.spec.topology.variables).forEach((text, path) => draft.set(path, text));
  const fields = variableFields(clusterClass, draft);
  const names = new Set([...touched].map((path) => path.split(/[.[]/)[0]));
  const { variables, errors } = readVariables(fields.filter(({ name }) => names.has(name)), draft);
  return {
    verb: "Change",
    inputs: variableInputs(fields),
    errors: new Map([...errors].map(([path, message]) => [path, [message]])),
    changes: setVariables(cluster, variables, names),
    invitation: fields.length > 0 ? "Change a variable to see the plan." : "The ClusterClass has no variables.",
    view: (form) => html`<div class="grid">${fields.map((variable) => variableInput(form, variable))}</div>`,
  };
}

/** @returns {ChangeForm} */
export const pauseForm = ({ cluster }) => ({
  verb: "Pause",
  changes: setPaused(cluster, true),
  view: () => html`<p>The machines keep running. The cluster is not reconciled or repaired until you resume it.</p>`,
});

/** @returns {ChangeForm} */
export const resumeForm = ({ cluster }) => ({
  verb: "Resume",
  changes: setPaused(cluster, false),
  view: () => html`<p>Reconciliation resumes, and applies all changes that were made during the pause.</p>`,
});

const GRACE_PERIODS = [["", "Immediately"], ["1h", "In an hour"], ["24h", "In a day"], ["168h", "In a week"]];

/** @returns {ChangeForm} */
export function deleteForm({ cluster, objects, draft }) {
  const { namespace, name } = cluster.metadata;
  const grace = draft.get("grace");
  const mayWait = pendingDeletions(cluster, objects).length === 0 && may("create", kindOf({ apiGroup: OPERATIONS, kind: "DeletionRequest" }), namespace);
  return {
    verb: "Delete",
    destructive: true,
    unconfirmed: draft.get("name") !== name,
    changes: grace ? removeLater(cluster, grace) : remove(cluster),
    view: (form) => html`<p>This destroys the cluster, its workloads and its cloud resources. ${grace ? "You can cancel the deletion during the grace period." : "You cannot undo it."}</p>
      <div class="grid">${field(form, { id: "name", label: html`Type <code>${name}</code> to confirm` })}
        ${mayWait || grace ? field(form, { id: "grace", label: "When", options: GRACE_PERIODS }) : nothing}</div>`,
  };
}
