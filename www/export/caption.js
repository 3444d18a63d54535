// Sets the sentence that the page shows for this moment under a picture, with its bold and its marked words.

import { element } from "./copy.js";

// The first of these that is on screen is the caption. An open question follows its text.
const SOURCES = [".guide-result", ".guide-text, .guide-question p", ".guide-moment", ".figure-sentence p", ".cluster-caption p:not(.quiet)"];
const FONT_PX = 16;
const FONT_PX_MIN = 12;
const LINE = 1.35;
const MARGIN = 12;
const ruler = new OffscreenCanvas(1, 1).getContext("2d");

function paragraphsOf(frame) {
  const root = frame.closest(".session, .run-view");
  const shown = (selector) => [...root.querySelectorAll(selector)].filter((part) => part.clientWidth > 0);
  return SOURCES.map(shown).find((parts) => parts.length) ?? [];
}

function wordsOf(paragraph) {
  const walker = document.createTreeWalker(paragraph, NodeFilter.SHOW_TEXT);
  const words = [];
  while (walker.nextNode()) {
    const { color, fontWeight, textDecorationLine } = getComputedStyle(walker.currentNode.parentElement);
    const style = { fill: color, "font-weight": fontWeight, "text-decoration": textDecorationLine };
    words.push(...walker.currentNode.data.split(/(?<= )/).map((text) => ({ text, style })));
    // The page puts a margin after the verdict on a prediction.
    if (walker.currentNode.parentElement.matches("b")) words.push({ text: " ", style });
  }
  return [...words, { text: " ", style: {} }];
}

// A line breaks only after a space, so a comma stays with its word.
function wrap(words, width, size, fontFamily) {
  const [lines, widthOf] = [[[]], ({ text, style }) => {
    ruler.font = `${style["font-weight"] ?? 400} ${size}px ${fontFamily}`;
    return ruler.measureText(text).width;
  }];
  let [used, pending] = [0, []];
  for (const word of words) {
    pending.push(word);
    if (!word.text.endsWith(" ")) continue;
    const needed = pending.reduce((sum, part) => sum + widthOf(part), 0);
    if (used > 0 && used + needed > width) [used, lines[lines.length]] = [0, []];
    lines.at(-1).push(...pending);
    [used, pending] = [used + needed, []];
  }
  return lines.filter((line) => line.length);
}

/**
 * Returns the caption that begins at `top`, and its height. In a fixed `height`, a long text gets smaller.
 * @param {Element} frame
 * @param {{top: number, width: number, height?: number}} place
 * @returns {{shapes: SVGElement[], height: number}}
 */
export function captionOf(frame, { top, width, height }) {
  const [words, { fontFamily }] = [paragraphsOf(frame).flatMap(wordsOf), getComputedStyle(frame)];
  const linesAt = (size) => wrap(words, width - 2 * MARGIN, size, fontFamily);
  const heightAt = (size) => Math.ceil(linesAt(size).length * size * LINE + MARGIN);
  let size = FONT_PX;
  while (heightAt(size) > height && size > FONT_PX_MIN) size -= 1;
  const line = (parts, index) => element("text", { x: MARGIN, y: top + MARGIN / 2 + (index + 0.8) * size * LINE, "font-size": size },
    ...parts.map(({ text, style }) => element("tspan", style, text)));
  return { shapes: linesAt(size).map(line), height: height ?? (words.length ? heightAt(size) : 0) };
}
