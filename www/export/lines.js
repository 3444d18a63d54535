// Breaks text into lines, which SVG can't do. The browser lays the text out, because it knows where a line may end in
// each language. That includes Japanese, Chinese and Thai, which have no spaces.

/** @typedef {{ text: string, color: string, weight: string, decoration: string }} Run A part of a text in one style. */
/** @typedef {{ width: number, size: number, lineHeight: number, fontFamily: string }} Layout All lengths are in pixels. */

function styled(tag, style, ...children) {
  const node = document.createElement(tag);
  Object.assign(node.style, style);
  node.append(...children);
  return node;
}

/** Returns what `measure` finds in a hidden box that has one span per run. */
function measured(runs, { width, size, lineHeight, fontFamily }, measure) {
  const style = {
    all: "initial", position: "fixed", visibility: "hidden", width: `${width}px`, overflowWrap: "anywhere",
    fontFamily, fontSize: `${size}px`, lineHeight: `${lineHeight}px`,
  };
  const box = styled("div", style, ...runs.map(({ text, weight }) => styled("span", { fontWeight: weight }, text)));
  document.body.append(box);
  const result = measure(box);
  box.remove();
  return result;
}

/** Yields each letter of a text node with its place. A space at the end of a line may have no place. */
function* lettersOf(node) {
  const range = new Range();
  let offset = 0;
  for (const letter of node.data) {
    range.setStart(node, offset);
    offset += letter.length;
    range.setEnd(node, offset);
    yield { letter, place: [...range.getClientRects()].at(-1) };
  }
}

/** @type {(runs: Run[], layout: Layout) => number} */
export const countLines = (runs, layout) => measured(runs, layout, (box) => Math.round(box.offsetHeight / layout.lineHeight));

/** @type {(runs: Run[], layout: Layout) => { runs: Run[], width: number }[]} */
export function breakIntoLines(runs, layout) {
  return measured(runs, layout, (box) => {
    const { left, top } = box.getBoundingClientRect();
    const lines = [];
    for (const [index, run] of runs.entries()) {
      let part;
      for (const { letter, place } of lettersOf(box.children[index].firstChild)) {
        // The space at which a line breaks stays on that line, or it would indent the next one.
        const isDrawn = place && letter !== " ";
        const row = isDrawn ? Math.floor((place.top + place.height / 2 - top) / layout.lineHeight) : 0;
        if (row >= lines.length) {
          lines.push({ runs: [], width: 0 });
          part = undefined;
        }
        const line = lines.at(-1);
        if (!part) line.runs.push((part = { ...run, text: "" }));
        part.text += letter;
        if (isDrawn) line.width = Math.max(line.width, place.right - left);
      }
    }
    return lines;
  });
}

/** Returns the right edge of the box that cuts off an element's text. */
function cutOf(element) {
  if (!element) return Infinity;
  const { overflowX, paddingRight } = getComputedStyle(element);
  return overflowX === "visible" ? cutOf(element.parentElement) : element.getBoundingClientRect().right - Number.parseFloat(paddingRight);
}

/**
 * Returns the lines of a text of the page, each with the place of its first letter. A line that is cut off ends in "…".
 * @type {(node: Text) => { text: string, place: DOMRect }[]}
 */
export function shownLines(node) {
  const cut = cutOf(node.parentElement);
  const lines = [];
  for (const { letter, place } of lettersOf(node)) {
    if (!place) continue;
    const beginsLine = lines.length === 0 || place.top > lines.at(-1).place.top + place.height / 2;
    if (beginsLine && !letter.trim()) continue;
    if (beginsLine) lines.push({ letters: [], place, isCut: false });
    const line = lines.at(-1);
    if (Math.floor(place.right) <= cut) line.letters.push(letter);
    else line.isCut ||= letter.trim() !== "";
  }
  return lines.map(({ letters, place, isCut }) => ({ text: isCut ? `${letters.slice(0, -2).join("")}…` : letters.join(""), place }));
}
