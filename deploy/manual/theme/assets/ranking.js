// Finds the pages that answer a query, and the best section of each.
import MiniSearch from "./lib/minisearch/dist/es/index.js";
import { stemmer } from "./lib/stemmer/index.js";

/**
 * @typedef {{anchor: string, heading: string, text: string}} Section
 * @typedef {{address: string, title: string, summary: string, weight: number, sections: Section[]}} Page
 * @typedef {{page: Page, section: Section, terms: string[]}} Result
 */

export const WORD = /[\p{L}\p{N}]+/gu;
const STOP_WORDS = new Set("a an and are can do does for how i in is it my of on or our the to what which why with".split(" "));

/** @type {Map<string, string>} */
const stems = new Map();

/** The form of a word in the index, in which "expired" equals "expires". @param {string} word */
export function termOf(word) {
  const lower = word.toLowerCase();
  if (!stems.has(lower)) stems.set(lower, STOP_WORDS.has(lower) ? "" : stemmer(lower));
  return stems.get(lower) ?? "";
}

/** @param {string[]} fields @param {Record<string, number>} boost */
const newIndex = (fields, boost) =>
  new MiniSearch({ fields, tokenize: (text) => text.match(WORD) ?? [], processTerm: termOf, searchOptions: { boost } });

export class Ranking {
  #pages;
  #sections;
  // A page is ranked as a whole, because the words of a question are often spread over its sections.
  #pageIndex = newIndex(["title", "summary", "headings", "text"], { title: 2, summary: 1.5, headings: 1.5, text: 3 });
  #sectionIndex = newIndex(["heading", "text"], { heading: 2 });

  /** @param {Page[]} pages */
  constructor(pages) {
    this.#pages = pages;
    this.#sections = pages.flatMap((page) => page.sections.map((section) => ({ page, section })));
    this.#pageIndex.addAll(
      pages.map(({ title, summary, sections }, id) => ({
        id,
        title,
        summary,
        headings: sections.slice(1).map(({ heading }) => heading).join(" "),
        text: sections.map(({ text }) => text).join(" "),
      })),
    );
    this.#sectionIndex.addAll(this.#sections.map(({ section }, id) => ({ id, ...section })));
  }

  /** @param {string} query @returns {Result[]} the best page first */
  search(query) {
    /** @param {string} term */
    const isUnknown = (term) => this.#pageIndex.search(term, { processTerm: (same) => same }).length === 0;
    /** @type {import("./lib/minisearch/dist/es/index.js").SearchOptions} */
    const options = {
      // The reader may still be typing the last word, or may have misspelled one.
      prefix: (term, index, terms) => index === terms.length - 1 && isUnknown(term),
      fuzzy: (term) => term.length > 4 && isUnknown(term) && 0.2,
    };
    const sections = this.#sectionIndex.search(query, options).map(({ id }) => this.#sections[id]);
    return this.#pageIndex.search(query, { ...options, boostDocument: (id) => this.#pages[id].weight }).map(({ id, terms }) => {
      const page = this.#pages[id];
      return { page, terms, section: sections.find((found) => found.page === page)?.section ?? page.sections[0] };
    });
  }
}
