// Draws inputs. Each keeps its text in a draft, and shows its refusals below itself.
import { live } from "../lit/directives/live.js";
import { html, nothing } from "../lit/lit-html.js";
import { variableField } from "../model/changes.js";
import { needsInput, pathsOf, removeItem, textOf } from "../model/schema-form.js";
import { capitalized } from "../model/words.js";
import { redraw } from "./redraw.js";

/** @typedef {{draft: Map<string, string>, errors: Map<string, string[]>, prefix: string, changed?: (id: string) => void}} Form */

const HINTS = { lines: "One item per line.", pairs: "One key=value pair per line.", json: "JSON." };

export const refusals = (messages = [], id = nothing) =>
  messages.length === 0 ? nothing : html`<div class="refusal" role="alert" id=${id}>${messages.map((message) => html`<p>${capitalized(message)}</p>`)}</div>`;

function edit(form, id, change) {
  change();
  form.changed?.(id);
  redraw();
}

/**
 * One input with its label.
 * @param {Form} form
 * @param {{id: string, label: unknown, hint?: unknown, placeholder?: string, required?: boolean, type?: "text" | "count" | "area",
 *   options?: [string, string][], suggestions?: string[]}} input
 */
export function field(form, { id, label, hint, placeholder = "", required = false, type = "text", options, suggestions }) {
  const element = `${form.prefix}-${id}`;
  const value = form.draft.get(id) ?? "";
  const errors = form.errors.get(id);
  const invalid = errors ? "true" : nothing;
  const described = `${element}-error ${element}-hint`;
  const take = (event) => edit(form, id, () => form.draft.set(id, event.target.value));
  let control;
  if (options) {
    control = html`<select id=${element} aria-invalid=${invalid} aria-describedby=${described} aria-required=${required} @change=${take}>
      ${options.map(([key, title]) => html`<option value=${key} .selected=${live(key === value)}>${title}</option>`)}</select>`;
  } else if (type === "area") {
    control = html`<textarea id=${element} rows="3" spellcheck="false" aria-invalid=${invalid} aria-describedby=${described} aria-required=${required}
      placeholder=${placeholder} .value=${live(value)} @input=${take}></textarea>`;
  } else {
    control = html`<input id=${element} type=${type === "count" ? "number" : "text"} min=${type === "count" ? 0 : nothing} autocomplete="off" spellcheck="false"
      list=${suggestions ? `${element}-list` : nothing} aria-invalid=${invalid} aria-describedby=${described} aria-required=${required}
      placeholder=${placeholder} .value=${live(value)} @input=${take}>
      ${suggestions ? html`<datalist id="${element}-list">${suggestions.map((text) => html`<option value=${text}></option>`)}</datalist>` : nothing}`;
  }
  return html`<div class="field" data-field=${id}>
    <label for=${element}>${label}${required ? html` <small>required</small>` : nothing}</label>${control}
    ${refusals(errors, `${element}-error`)}${hint ? html`<small id="${element}-hint">${hint}</small>` : nothing}</div>`;
}

function limits({ minimum, maximum, pattern, format }) {
  return [minimum !== undefined && `At least ${minimum}.`, maximum !== undefined && `At most ${maximum}.`, pattern && `Pattern: ${pattern}`, format && `Format: ${format}.`];
}

const show = (value) => (typeof value === "string" && value !== "" ? value : JSON.stringify(value));

/** An input cuts off a long placeholder, so the default is also shown below it. */
function describe({ schema, control }) {
  const example = schema.example === undefined ? "" : `Example: ${show(schema.example)}`;
  const text = [schema.description?.trim(), HINTS[control], ...limits(schema), example].filter(Boolean).join(" ");
  const fallback = schema.default ?? undefined;
  if (!text && fallback === undefined) return "";
  return html`<span class="description">${text}</span>${fallback === undefined ? nothing : html`<span class="description" data-default>Default: <code>${show(fallback)}</code></span>`}`;
}

function group(form, variable) {
  const { path, name, control, fields } = variable;
  const description = describe(variable);
  const item = (inner, index) => html`<div class="item">${variableInput(form, inner)}
    <button type="button" aria-label="Remove ${inner.name}" @click=${() => edit(form, path, () => removeItem(form.draft, variable, index))}>Remove</button></div>`;
  const add = () => edit(form, path, () => form.draft.set(path, String(fields.length + 1)));
  return html`<fieldset data-field=${path}><legend>${name}</legend>
    ${description ? html`<small>${description}</small>` : nothing}${refusals(form.errors.get(path))}
    ${control === "group" ? fields.map((inner) => variableInput(form, inner)) : html`${fields.map(item)}<button type="button" @click=${add}>Add to ${name}</button>`}
  </fieldset>`;
}

/** The input for a variable of a class, or for a part of one. @param {import("../model/schema-form.js").Field} variable */
export function variableInput(form, variable) {
  if (variable.fields) return group(form, variable);
  const { path, name, schema, control, choices } = variable;
  const fallback = schema.default ?? undefined;
  const examples = [fallback, schema.example].filter((value) => typeof value === "string" && value !== "");
  return field(form, {
    id: path,
    label: name,
    required: needsInput(variable),
    hint: describe(variable),
    suggestions: examples.length > 0 ? [...new Set(examples)] : undefined,
    placeholder: fallback === undefined ? "" : `${textOf(variable, fallback)} (default)`,
    type: control in HINTS ? "area" : "text",
    options: choices && [["", fallback === undefined ? "Not set" : `${show(fallback)} (default)`], ...choices.map((choice) => [JSON.stringify(choice), show(choice)])],
  });
}

/** The inputs of variables, with the API's names for their fields. */
export const variableInputs = (variables) =>
  pathsOf(variables).map((path) => ({ id: path, fields: [variableField(path), ...(/[.[]/.test(path) ? [] : [`spec.topology.variables[${path}]`])] }));

/** Reads a number of machines, or notes the error. */
export function readCount(draft, id, errors) {
  const text = draft.get(id) ?? "";
  if (/^\d{1,9}$/.test(text)) return Number(text);
  errors.set(id, ["Enter a whole number, 0 or more."]);
  return undefined;
}
