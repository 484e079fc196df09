// Knows which streams are broken, so that the page can say that it may be behind.
import { redraw } from "../views/redraw.js";

/** @type {Map<object, {subject: string, error: import("./http.js").ApiError}>} */
const broken = new Map();

export function reportOutage(source, subject, error) {
  broken.set(source, { subject, error });
  redraw();
}

export function clearOutage(source) {
  if (broken.delete(source)) redraw();
}

/** A sentence about the broken streams; empty if all work. */
export function describeOutages() {
  const outages = [...broken.values()];
  if (outages.length === 0) return "";
  if (outages.some(({ error }) => error.code === 0)) return "The connection to the gateway is lost.";
  const sentences = outages.map(({ subject, error }) =>
    error.service ? `The ${error.service} service is not responding.` : `Cannot read ${subject}: ${error.message.replace(/\.$/, "")}.`);
  return [...new Set(sentences)].slice(0, 3).join(" ");
}
