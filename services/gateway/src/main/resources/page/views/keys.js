// The keyboard. An element with `data-key` is pressed or focused by that key, and the arrow keys
// move among the `data-step` elements of one `data-steps` list.

const STEPS = new Map([["ArrowDown", 1], ["j", 1], ["ArrowUp", -1], ["k", -1]]);

function step(target, by) {
  const list = target.closest("[data-steps]") ?? document.querySelector("[data-steps]");
  const items = [...(list?.querySelectorAll("[data-step]") ?? [])];
  const at = items.indexOf(target);
  items[at < 0 ? 0 : at + by]?.focus();
}

/** @param {KeyboardEvent} event */
export function handleKey(event) {
  const { key, target } = event;
  if (event.ctrlKey || event.metaKey || event.altKey || document.querySelector("dialog[open]")) return;
  const typing = target.matches?.("input, textarea, select");
  if (typing && !(key === "ArrowDown" && target.type === "search")) return;
  if (STEPS.has(key)) {
    // Outside lists the arrow keys scroll.
    if (key.length > 1 && !typing && !target.matches("[data-step]")) return;
    event.preventDefault();
    step(target, STEPS.get(key));
    return;
  }
  const element = [...document.querySelectorAll("[data-key]")].find((found) => found.dataset.key === key);
  if (!element) return;
  event.preventDefault();
  if (element.matches("input")) element.focus();
  else element.click();
}
