// A new cluster from a ClusterClass. The form comes from the class, so a new class needs no new code.
import { Collection } from "../api/collection.js";
import { CLUSTER, CLUSTER_CLASS, sourceOf } from "../api/kinds.js";
import { Proposal } from "../api/proposal.js";
import { may } from "../api/rights.js";
import { session } from "../api/session.js";
import { html, nothing } from "../lit/lit-html.js";
import { newCluster, placeRefusals } from "../model/changes.js";
import { compareText } from "../model/objects.js";
import { KUBERNETES } from "../model/providers.js";
import { readVariables, variableFields } from "../model/schema-form.js";
import { providerOf } from "../model/summary.js";
import { versionChoices } from "../model/versions.js";
import { field, readCount, variableInput, variableInputs } from "./fields.js";
import { blank } from "./marks.js";
import { clusterLink } from "./navigation.js";
import { planView } from "./plan.js";
import { drawNow, redraw } from "./redraw.js";

const idOf = ({ metadata }) => `${metadata.namespace}/${metadata.name}`;

const BASICS = [
  { id: "class", fields: ["spec.topology.classRef"] },
  { id: "name", fields: ["metadata.name"] },
  { id: "namespace", fields: ["metadata.namespace"] },
  { id: "version", fields: ["spec.topology.version"] },
  { id: "pods", fields: ["spec.clusterNetwork"] },
  { id: "controlPlane", fields: ["spec.topology.controlPlane"] },
];

/** A managed control plane has no Machines to count. */
const hasMachines = (clusterClass) => Boolean(clusterClass.spec.controlPlane.machineInfrastructure);

/** One group of workers for each worker class. */
const workerGroups = (clusterClass) => [["machineDeployments", "md"], ["machinePools", "mp"]].flatMap(([list, short]) =>
  (clusterClass.spec.workers?.[list] ?? []).map((found, index) => ({ list, class: found.class, name: `${short}-${index}` })));

export class CreateScreen {
  title = "New cluster";
  #basics = new Map([["controlPlane", "1"], ["pods", "192.168.0.0/16"]]);
  #variables = new Map();
  #proposal = new Proposal();
  #classId;
  /** Whether the user has asked for the plan. From then on it follows the form. */
  #asked = false;

  constructor(signal) {
    this.classes = session.namespaces.map((namespace) => new Collection(sourceOf(CLUSTER_CLASS, namespace), signal, redraw));
  }

  /** Fills in the defaults when the class is another than before. */
  #take(clusterClass) {
    if (this.#classId === idOf(clusterClass)) return;
    this.#classId = idOf(clusterClass);
    this.#asked = false;
    this.#variables = new Map();
    this.#basics.set("class", this.#classId).set("namespace", clusterClass.metadata.namespace);
    this.#basics.set("version", versionChoices(clusterClass.spec.kubernetesVersions, KUBERNETES).recommended);
    workerGroups(clusterClass).forEach(({ name }, index) => this.#basics.set(name, index === 0 ? "1" : "0"));
  }

  #read(clusterClass, fields) {
    const errors = new Map();
    const text = (id) => (this.#basics.get(id) ?? "").trim();
    ["name", "namespace", "version"].filter((id) => !text(id)).forEach((id) => errors.set(id, [`Enter a ${id}.`]));
    const { variables, errors: wrong } = readVariables(fields, this.#variables);
    const workers = workerGroups(clusterClass).map((group) => ({ ...group, replicas: readCount(this.#basics, group.name, errors) }));
    const wish = {
      ...Object.fromEntries(["name", "namespace", "version", "pods"].map((id) => [id, text(id)])),
      controlPlane: hasMachines(clusterClass) ? readCount(this.#basics, "controlPlane", errors) : undefined,
      workers: workers.filter((group) => group.replicas > 0),
      variables,
    };
    wrong.forEach((message, path) => errors.set(`.${path}`, [message]));
    return { wish, errors };
  }

  view() {
    const classes = this.classes.flatMap((collection) => [...collection.items.values()]).sort((a, b) => compareText(idOf(a), idOf(b)));
    const clusterClass = classes.find((found) => idOf(found) === this.#basics.get("class")) ?? classes[0];
    let content = html`<p class="muted">Loading…</p>`;
    if (this.classes.every((collection) => collection.loaded)) {
      content = clusterClass
        ? this.#form(clusterClass, classes)
        : blank("No ClusterClass", html`A new cluster needs a class that you may read. <code>clusterctl generate cluster NAME --flavor topology</code> prints one.`);
    }
    return html`<main tabindex="-1" class="create" data-view="create">
      <div class="title"><nav aria-label="Breadcrumb"><a href="#/">Fleet</a> /</nav><h1>New cluster</h1></div>${content}</main>`;
  }

  #form(clusterClass, classes) {
    this.#take(clusterClass);
    const proposal = this.#proposal;
    const fields = variableFields(clusterClass, this.#variables);
    const { wish, errors: mistakes } = this.#read(clusterClass, fields);
    const object = newCluster(clusterClass, wish);
    proposal.propose(wish.namespace, wish.name, this.#asked && mistakes.size === 0 ? [{ action: "create", object }] : []);
    // A variable may have the name of another input, so its id begins with a dot.
    const workerInputs = wish.workers.map(({ list, name }) => {
      const index = wish.workers.filter((group) => group.list === list).findIndex((group) => group.name === name);
      return { id: name, fields: [index, name].map((key) => `spec.topology.workers.${list}[${key}]`) };
    });
    const inputs = [...BASICS, ...workerInputs, ...variableInputs(fields).map((input) => ({ ...input, id: `.${input.id}` }))];
    const errors = new Map([...placeRefusals(proposal.refusals, inputs), ...(this.#asked ? mistakes : [])]);
    const basics = { prefix: "new", draft: this.#basics, errors };
    const ofVariables = new Map([...errors].filter(([id]) => id.startsWith(".")).map(([id, messages]) => [id.slice(1), messages]));
    const variables = { prefix: "variable", draft: this.#variables, errors: ofVariables };
    const showPlan = (event) => {
      event.preventDefault();
      this.#asked = true;
      drawNow();
      document.querySelector("[aria-invalid]")?.focus();
    };
    const create = async () => {
      drawNow();
      if (await proposal.apply()) location.hash = clusterLink(wish.namespace, wish.name);
    };
    return html`<form novalidate class="columns" @submit=${showPlan}>
      <div class="column">
        ${this.#clusterCard(basics, clusterClass, classes)}
        <section class="card"><h2>Machines</h2><div class="grid">
          ${hasMachines(clusterClass) ? field(basics, { id: "controlPlane", label: "Control plane", type: "count", hint: "Three Machines tolerate the loss of one." }) : nothing}
          ${workerGroups(clusterClass).map((group) => field(basics, { id: group.name, label: `Workers ${group.name}`, type: "count", hint: `Of the class ${group.class}. 0 leaves them out.` }))}
        </div></section>
        ${fields.length === 0 ? nothing : html`<section class="card"><h2>Variables of the class</h2>
          <div class="grid">${fields.map((variable) => variableInput(variables, variable))}</div></section>`}
      </div>
      <aside class="card">
        ${planView(proposal, errors, this.#asked ? "Correct the marked fields to see the plan." : "Nothing is created before you have seen the plan.")}
        <details><summary>Manifest</summary><pre tabindex="0">${JSON.stringify(object, null, 2)}</pre></details>
        <footer>
          <button type="submit" class=${proposal.ready ? "" : "primary"}>Show the plan</button>
          <button type="button" class=${proposal.ready ? "primary" : ""} ?disabled=${!proposal.ready} @click=${create}>Create</button>
        </footer>
      </aside>
    </form>`;
  }

  #clusterCard(form, clusterClass, classes) {
    const classTitle = (found) => `${found.metadata.name} (${providerOf((found.spec.infrastructure?.templateRef ?? found.spec.infrastructure?.template)?.kind)}, in ${found.metadata.namespace})`;
    const { recommended, versions, binding } = versionChoices(clusterClass.spec.kubernetesVersions, KUBERNETES);
    const offer = binding
      ? { options: versions.map((version) => [version, version]), hint: `Recommended: ${recommended}.` }
      : { required: true, suggestions: versions, hint: `Recommended: ${recommended}. The class lists no versions, so choose one for which it has machine images.` };
    const home = clusterClass.metadata.namespace;
    const places = session.namespaces.filter((namespace) => namespace !== "*" && may("create", CLUSTER, namespace));
    return html`<section class="card"><h2>Cluster</h2><div class="grid">
      ${field(form, { id: "class", label: "Class", options: classes.map((found) => [idOf(found), classTitle(found)]) })}
      ${field(form, { id: "version", label: "Kubernetes version", ...offer })}
      ${field(form, { id: "name", label: "Name", required: true })}
      ${field(form, { id: "namespace", label: "Namespace", suggestions: [...new Set([home, ...places])] })}
      ${field(form, { id: "pods", label: "Pod network", hint: "Address ranges, with commas between them." })}
    </div></section>`;
  }
}
