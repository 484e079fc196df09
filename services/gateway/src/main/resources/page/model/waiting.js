// Prepares the gateway's answer to "what does this cluster wait for?" for the screen.
import { isOverdue } from "./faults.js";

/**
 * @typedef {object} Notice
 * @property {import("./summary.js").Tone} tone
 * @property {string} text the sentence, without its time and its full stop
 * @property {string} [since]
 * @property {string} [detail] the message of the object
 * @property {{text: string, command: string}[]} [next] what to do
 * @property {string} [subject] the key of the object
 */

const TONES = { Nothing: "good", Time: "busy", Retry: "warn", Release: "idle", Repair: "bad" };

/** @returns {Notice} */
export function toNotice({ need, text, since, detail, next, object, unread }, objects, now) {
  const late = need === "Time" && isOverdue(since, now);
  const gap = unread && `The cause may be in a kind that could not be read: ${unread.join(", ")}`;
  return {
    tone: late ? "warn" : TONES[need],
    text,
    since,
    detail: [detail, gap].filter(Boolean).join(". "),
    next: need === "Time" && !late ? [] : next,
    subject: objects.has(object) ? object : undefined,
  };
}
