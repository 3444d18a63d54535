// The reference of `sim`, with a search. It is in the page's own DOM, and www/styles/task/reference.css styles it.

import { element, usageOf, withCode } from "./dom.js";

const SEARCH = "Search sim";
const RULES = "Rules for all calls";
const INTRODUCTION_SENTENCES = 3;
const NO_MATCH = "Nothing in sim matches. Try one word, such as timer, disk or response.";

const paragraph = (text) => text && element("p", {}, withCode(text));

function entryList(entries, noteOf) {
  const item = (entry) => {
    const note = noteOf?.(entry);
    const description = element("dd", {}, withCode(entry.description), note && element("small", {}, withCode(note)));
    return element("div", {}, element("dt", {}, usageOf(entry)), description);
  };
  return element("dl", {}, entries.map(item));
}

// A long introduction would push the first entries out of view.
function introduction(text) {
  const sentences = text.split(/(?<=\.) /);
  const rest = sentences.splice(INTRODUCTION_SENTENCES).join(" ");
  return [paragraph(sentences.join(" ")), rest && element("details", {}, element("summary", {}, RULES), paragraph(rest))];
}

const wholePage = ({ description, sections }) => [
  ...introduction(description),
  ...sections.flatMap((section) => [element("h3", {}, section.title), paragraph(section.description), entryList(section.entries)]),
];

/** Returns the entries that contain all words. The order is: in the name, in the section's topic, in the description. */
export function searchReference({ sections }, query) {
  const words = query.toLowerCase().match(/[\p{L}\d_]+(\.\w+)?/gu) ?? [query];
  const rank = (entry, section) => {
    const tests = [(word) => [entry.name, entry.title].includes(word), (word) => entry.title.includes(word)];
    const topic = `${section.title} ${section.description}`;
    const own = [entry.prefix, entry.title, entry.parameters, entry.description].join(" ");
    const texts = [topic, own, `${topic} ${own}`].map((text) => text.toLowerCase());
    return [...tests, ...texts.map((text) => (word) => text.includes(word))].findIndex((test) => words.every(test));
  };
  const ranked = sections.flatMap((section) => section.entries.map((entry) => ({ entry, rank: rank(entry, section) })));
  return ranked.filter((it) => it.rank >= 0).sort((a, b) => a.rank - b.rank).map((it) => it.entry);
}

// A section's introduction holds for all its entries, so the first result from each section brings it along.
function results({ sections }, entries) {
  const noteOf = (entry) => {
    const section = sections.find((it) => it.entries.includes(entry));
    return entries.find((it) => section.entries.includes(it)) === entry && section.description;
  };
  return [entries.length > 0 ? entryList(entries, noteOf) : paragraph(NO_MATCH)];
}

/** `buttons` join the search field. */
export function createReference(api, ...buttons) {
  const field = element("input", { type: "search", class: "field", placeholder: SEARCH, "aria-label": SEARCH, spellcheck: false, autocapitalize: "off" });
  const count = element("span", { role: "status" });
  const list = element("div", { class: "reference-list", role: "group", "aria-label": "Reference of sim", tabindex: 0 });
  function search(query) {
    field.value = query;
    const found = query.trim() && searchReference(api, query);
    count.textContent = found ? `${found.length} found` : "";
    list.replaceChildren(...(found ? results(api, found) : wholePage(api)).filter(Boolean));
    list.scrollTop = 0;
  }
  field.addEventListener("input", () => search(field.value));
  search("");
  const dom = element("div", { class: "reference" }, element("div", { class: "reference-bar" }, field, count, buttons), list);
  return { dom, field, search };
}
