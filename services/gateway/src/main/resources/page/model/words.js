// Turns numbers, times and messages into short texts.

export const count = (number, noun) => `${number.toLocaleString("en")} ${noun}${number === 1 ? "" : "s"}`;

export const mebibytes = (bytes) => `${Math.max(0.1, bytes / 2 ** 20).toFixed(1)} MiB`;

/** "ScalingUp" becomes "Scaling up". Abbreviations keep their capitals. */
export function spaced(name) {
  const words = name.replace(/([a-z0-9])([A-Z])/g, "$1 $2").replace(/([A-Z]{2,})([A-Z][a-z]{2})/g, "$1 $2");
  return capitalized(words.replace(/ [A-Z](?=[a-z])/g, (start) => start.toLowerCase()));
}

export const capitalized = (text) => text.charAt(0).toUpperCase() + text.slice(1);

/** The time between two moments, in its largest unit. */
export function age(since, now) {
  const seconds = Math.max(0, Math.floor((now - new Date(since).getTime()) / 1000));
  if (Number.isNaN(seconds)) return "";
  if (seconds < 60) return `${seconds} s`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min`;
  if (seconds < 48 * 3600) return `${Math.floor(seconds / 3600)} h`;
  return `${Math.floor(seconds / 86400)} d`;
}

const CLOCK = new Intl.DateTimeFormat("en-GB", { timeStyle: "medium" });
const DAY = new Intl.DateTimeFormat("en-GB", { dateStyle: "medium" });

export const clock = (time) => CLOCK.format(new Date(time));

export const day = (time) => DAY.format(new Date(time));

/** The time of day, with the date unless that is today. */
export const moment = (time, now) => (day(time) === day(now) ? clock(time) : `${day(time)}, ${clock(time)}`);

/** A message of the services as a sentence, with its times in the reader's zone. */
export const readable = (message, now) => capitalized(message).replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, (time) => (Date.parse(time) ? moment(time, now) : time));

/** The message without the name of its field in front. */
export const withoutField = (message, field) => (field && message.startsWith(`${field}: `) ? message.slice(field.length + 2) : message);

/** Conditions sum up others as nested lists. This returns the first innermost item, which is the cause. */
export function cause(message = "") {
  const lines = message.split("\n").map((line) => line.replace(/^\s*\*\s*/, "").trim());
  const item = lines.find((line) => line && !line.endsWith(":")) ?? "";
  // An item begins with the type of the condition that it quotes.
  return item.replace(/^(?:[A-Z][a-z]+(?:[A-Z][a-z]+)+: )+/, "");
}

/** A label selector as kubectl writes it. */
export function selectorText({ matchLabels = {}, matchExpressions = [] }) {
  const term = ({ key, operator, values }) => ({ Exists: key, DoesNotExist: `!${key}` })[operator] ?? `${key} ${operator.toLowerCase()} (${values})`;
  return [...Object.entries(matchLabels).map((pair) => pair.join("=")), ...matchExpressions.map(term)].join(", ");
}
