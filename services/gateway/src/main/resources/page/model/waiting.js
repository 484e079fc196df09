// Prepares the gateway's answer to "what does this cluster wait for?" for the screen.

/**
 * @typedef {object} Notice
 * @property {import("./summary.js").Tone} tone
 * @property {string} text the sentence, without its time and its full stop
 * @property {string} [since]
 * @property {string} [detail] the message of the object
 * @property {{time: string, overdue: boolean, responsible: string}} [due] when the next progress is due
 * @property {{text: string, command: string, effect: "Look" | "Fix" | "Destroy"}[]} [next] what to do
 * @property {string} [subject] the key of the object
 * @property {string} [alert] the alert whose runbook applies
 */

const TONES = { Nothing: "good", Time: "busy", Retry: "warn", Release: "idle", Repair: "bad" };
const ALERTS = { Retry: "CapiClusterFails", Repair: "CapiClusterFails" };

/** Whether the answer has become outdated by the clock alone. */
export const hasExpired = (wait, now) => [wait, wait?.hold].some((one) => one?.need === "Time" && Date.parse(one.deadline) < now);

/** @returns {Notice} */
export function toNotice({ need, text, since, detail, deadline, overdue = false, responsible, next, object, unread }, objects) {
  const gap = unread && `The cause may be in a kind that could not be read: ${unread.join(", ")}`;
  return {
    tone: TONES[need],
    text,
    since,
    detail: [detail, gap].filter(Boolean).join(". "),
    due: deadline && { time: deadline, overdue, responsible },
    next: need === "Time" ? [] : next,
    subject: objects.has(object) ? object : undefined,
    alert: ALERTS[need] ?? (overdue ? "CapiClusterOverdue" : undefined),
  };
}
