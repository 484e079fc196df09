// Makes form fields from the OpenAPI schemas of a ClusterClass's variables, and values from their texts.
// The API checks the values; this module refuses only text that is no value of the field's type.

/**
 * @typedef {object} Field
 * @property {string} path such as `proxy.hosts[0].name`
 * @property {string} name
 * @property {"text" | "number" | "choice" | "lines" | "pairs" | "json" | "group" | "list"} control
 * @property {boolean} required
 * @property {any} schema
 * @property {any[]} [choices]
 * @property {Field[]} [fields] of a group, or the items of a list
 */
/** @typedef {Map<string, string>} Draft the text of each field by path; for a list, its length */

const MAX_DEPTH = 8;
const isPlain = (schema) => ["string", "integer", "number"].includes(schema?.type);

/** The values that a schema allows, if it names all of them. */
function listedValues(schema) {
  const branches = schema?.oneOf ?? schema?.anyOf;
  return schema?.enum ?? (branches?.length > 0 && branches.every((branch) => branch.enum) ? [...new Set(branches.flatMap((branch) => branch.enum))] : undefined);
}

function controlFor(schema, depth) {
  if (listedValues(schema) || schema.type === "boolean") return "choice";
  if (schema.type === "string" || schema["x-kubernetes-int-or-string"]) return "text";
  if (isPlain(schema)) return "number";
  if (depth >= MAX_DEPTH || schema["x-kubernetes-preserve-unknown-fields"]) return "json";
  if (schema.type === "array") return isPlain(schema.items) && !listedValues(schema.items) ? "lines" : "list";
  if (schema.properties) return "group";
  return isPlain(schema.additionalProperties) ? "pairs" : "json";
}

/** @param {Draft} draft @returns {Field} */
function makeField(name, path, schema = {}, required, draft, depth) {
  const field = { name, path, schema, required, control: controlFor(schema, depth) };
  if (field.control === "choice") field.choices = listedValues(schema) ?? [true, false];
  if (field.control === "group") {
    field.fields = Object.entries(schema.properties).map(([key, inner]) =>
      makeField(key, `${path}.${key}`, inner, schema.required?.includes(key) ?? false, draft, depth + 1));
  }
  if (field.control === "list") {
    field.fields = Array.from({ length: Number(draft.get(path) ?? 0) }, (_, index) =>
      makeField(`${name} ${index + 1}`, `${path}[${index}]`, schema.items, true, draft, depth + 1));
  }
  return field;
}

/** The fields of a class. Those that the user must fill in come first. @returns {Field[]} */
export function variableFields(clusterClass, draft) {
  return (clusterClass.spec?.variables ?? [])
    .map(({ name, schema, required }) => makeField(name, name, schema?.openAPIV3Schema, required === true, draft, 0))
    .sort((a, b) => needsInput(b) - needsInput(a));
}

/** @param {Field} field */
export const needsInput = (field) => field.required && field.schema.default === undefined;

/** The text that stands for a value in a field. */
export function textOf(field, value) {
  if (value === undefined) return "";
  if (field.control === "lines") return value.join("\n");
  if (field.control === "pairs") return Object.entries(value).map(([key, item]) => `${key}=${item}`).join("\n");
  return field.control === "text" ? String(value) : JSON.stringify(value, null, field.control === "json" ? 2 : 0);
}

/** The draft that shows the variables of a Cluster. @returns {Draft} */
export function draftOf(clusterClass, variables = []) {
  const draft = new Map();
  const fill = (field, value) => {
    if (value === undefined || value === null) return;
    if (field.control === "group") {
      field.fields.forEach((inner) => fill(inner, value[inner.name]));
    } else if (field.control === "list") {
      draft.set(field.path, String(value.length));
      const depth = field.path.split(/[.[]/).length - 1;
      makeField(field.name, field.path, field.schema, true, draft, depth).fields.forEach((item, index) => fill(item, value[index]));
    } else {
      draft.set(field.path, textOf(field, value));
    }
  };
  for (const field of variableFields(clusterClass, new Map())) fill(field, variables.find(({ name }) => name === field.name)?.value);
  return draft;
}

function parsePlain(schema, text) {
  if (schema["x-kubernetes-int-or-string"]) return /^-?\d+$/.test(text) ? Number(text) : text;
  if (schema.type === "string") return text;
  const whole = schema.type === "integer";
  if (!(whole ? Number.isSafeInteger : Number.isFinite)(Number(text)) || text.trim() === "") {
    throw new SyntaxError(`Enter a ${whole ? "whole " : ""}number, not "${text}".`);
  }
  return Number(text);
}

function parsePair(schema, line) {
  const at = line.indexOf("=");
  if (at < 1) throw new SyntaxError(`Write each line as key=value, not "${line}".`);
  return [line.slice(0, at).trim(), parsePlain(schema, line.slice(at + 1))];
}

function parse({ control, schema }, text) {
  const lines = text.split("\n").filter((line) => line.trim());
  if (control === "lines") return lines.map((line) => parsePlain(schema.items, line));
  if (control === "pairs") return Object.fromEntries(lines.map((line) => parsePair(schema.additionalProperties, line)));
  return control === "choice" || control === "json" ? JSON.parse(text) : parsePlain(schema, text);
}

/**
 * The value of a field. An empty field has none, so the class's default applies.
 * @param {Map<string, string>} errors gets a message for each text that is no value
 */
export function readValue(field, draft, errors) {
  if (field.fields) {
    const entries = field.fields.map((inner) => [inner.name, readValue(inner, draft, errors)]).filter(([, value]) => value !== undefined);
    if (entries.length === 0) return field.control === "group" && needsInput(field) && field.path === field.name ? {} : undefined;
    return field.control === "list" ? entries.map(([, value]) => value) : Object.fromEntries(entries);
  }
  const text = draft.get(field.path) ?? "";
  try {
    return text === "" ? undefined : parse(field, text);
  } catch (error) {
    errors.set(field.path, error.message);
    return undefined;
  }
}

/** `spec.topology.variables` for a draft, and the messages for fields that are wrong or missing. */
export function readVariables(fields, draft) {
  const errors = new Map();
  const variables = [];
  for (const field of fields) {
    const value = readValue(field, draft, errors);
    if (value !== undefined) variables.push({ name: field.name, value });
    else if (needsInput(field) && !errors.has(field.path)) errors.set(field.path, "The ClusterClass requires this variable.");
  }
  return { variables, errors };
}

/** Takes an item out of a list, and moves the texts of the later items up. */
export function removeItem(draft, list, index) {
  const prefix = `${list.path}[`;
  const items = [...draft].filter(([path]) => path.startsWith(prefix));
  items.forEach(([path]) => draft.delete(path));
  for (const [path, text] of items) {
    const [, number, rest] = /^(\d+)(.*)$/s.exec(path.slice(prefix.length));
    if (Number(number) !== index) draft.set(`${prefix}${Number(number) > index ? number - 1 : number}${rest}`, text);
  }
  draft.set(list.path, String(list.fields.length - 1));
}

/** The paths of all fields, at every depth. @param {Field[]} fields */
export const pathsOf = (fields) => fields.flatMap((field) => [field.path, ...pathsOf(field.fields ?? [])]);
