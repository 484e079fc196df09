// The search box, the navigation and the color scheme. Like the web UI, it never creates markup from a string.
import { Ranking, termOf, WORD } from "./ranking.js";

const MAX_RESULTS = 15;
const EXCERPT_LENGTH = 200;

const box = /** @type {HTMLElement} */ (document.querySelector(".search"));
const input = /** @type {HTMLInputElement} */ (box.querySelector("input"));
const status = /** @type {HTMLElement} */ (box.querySelector("[role=status]"));
const list = /** @type {HTMLElement} */ (box.querySelector("ol"));

/** @type {Promise<Ranking> | undefined} */
let ranking;

function loadRanking() {
  ranking ??= fetch(new URL("search-index.json", import.meta.url)).then(async (response) => {
    if (!response.ok) throw new Error(`HTTP ${response.status}`);
    return new Ranking(await response.json());
  });
  return ranking;
}

/** @param {string} tag @param {(Node | string)[]} children */
function element(tag, ...children) {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}

/** The passage with the most different terms, which are marked. @param {string} text @param {string[]} terms */
function excerpt(text, terms) {
  const hits = [...text.matchAll(WORD)].filter(([word]) => terms.includes(termOf(word)));
  const passages = hits.map((first) => hits.filter(({ index }) => index >= first.index && index < first.index + EXCERPT_LENGTH));
  /** @param {RegExpExecArray[]} passage */
  const variety = (passage) => new Set(passage.map(([word]) => termOf(word))).size;
  const best = passages.reduce((one, other) => (variety(other) > variety(one) ? other : one), []);
  const start = text.lastIndexOf(" ", (best[0]?.index ?? 0) - 40) + 1;
  const paragraph = element("p", start > 0 ? "… " : "");
  let position = start;
  for (const { 0: word, index } of best) {
    paragraph.append(text.slice(position, index), element("mark", word));
    position = index + word.length;
  }
  const end = text.indexOf(" ", Math.max(position, start + EXCERPT_LENGTH));
  paragraph.append(end < 0 ? text.slice(position) : `${text.slice(position, end)} …`);
  return paragraph;
}

/** @param {import("./ranking.js").Result} result */
function resultItem({ page, section, terms }) {
  const isTop = section === page.sections[0];
  const link = element("a", element("b", page.title), isTop ? "" : ` › ${section.heading}`, excerpt(section.text, terms));
  link.setAttribute("href", new URL(`../${page.address}${isTop ? "" : `#${section.anchor}`}`, import.meta.url).href);
  return element("li", link);
}

async function showResults() {
  box.classList.toggle("open", input.value.trim() !== "");
  status.textContent = "Loading the index…";
  try {
    const loaded = await loadRanking();
    const results = loaded.search(input.value);
    list.replaceChildren(...results.slice(0, MAX_RESULTS).map(resultItem));
    status.textContent = `${results.length === 0 ? "No results" : "Results"} for “${input.value.trim()}”`;
  } catch (error) {
    ranking = undefined;
    status.textContent = `The search index could not be loaded (${error}). Type again to retry.`;
  }
}

/** @param {KeyboardEvent} event */
function handleKey(event) {
  const stops = [input, ...list.querySelectorAll("a")];
  const current = stops.indexOf(/** @type {HTMLInputElement} */ (document.activeElement));
  if (event.key === "/" && current !== 0) input.focus();
  else if (current < 0) return;
  else if (event.key === "ArrowDown") stops[current + 1]?.focus();
  else if (event.key === "ArrowUp") stops[current - 1]?.focus();
  else if (event.key === "Enter" && current === 0) stops[1]?.click();
  else if (event.key === "Escape") close();
  else return;
  event.preventDefault();
}

function close() {
  box.classList.remove("open");
  if (document.activeElement instanceof HTMLElement && box.contains(document.activeElement)) document.activeElement.blur();
}

input.addEventListener("focus", showResults);
input.addEventListener("input", showResults);
addEventListener("keydown", handleKey);
addEventListener("click", ({ target }) => target !== input && close());
box.hidden = false;

// The sections of the navigation are labels, which only a click would open.
addEventListener("keydown", ({ key, target }) => key === "Enter" && target instanceof HTMLLabelElement && target.click());
const sidebar = document.querySelector(".md-sidebar--primary .md-sidebar__scrollwrap");
const currentPage = sidebar?.querySelector("a.md-nav__link--active");
if (sidebar && currentPage) sidebar.scrollTop = currentPage.getBoundingClientRect().top - innerHeight / 2;

// The web UI stores the reader's choice under this key.
const theme = localStorage.getItem("capi-theme") || (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light");
document.body.dataset.mdColorScheme = theme === "dark" ? "slate" : "default";
