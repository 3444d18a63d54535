// Sets the sentence that the page shows for this moment under a picture, with its bold and its marked words.

import { KEEP_SPACES, element, portableFonts } from "./copy.js";
import { breakIntoLines, countLines } from "./lines.js";

// The first of these that is on screen is the caption. An open question follows its text.
const SOURCES = [".guide-result", ".guide-text, .guide-question p", ".guide-moment", ".figure-sentence p", ".cluster-caption p:not(.quiet)"];
const FONT_PX = 16;
const FONT_PX_MIN = 12;
const LINE = 1.35;
const MARGIN = 12;
// Drawing programs ignore the font in the file. A line takes only this share of its room, in case their font is wider.
const LINE_SHARE = 0.94;
const BUTTON_PADDING = 10;
const BUTTON_GAP = 6;
// All frames of an animation have one size, so their caption has room for four lines, of which one can be a button.
const FRAME_HEIGHT = 106;

/** @typedef {{ shapes: SVGElement[], height: number, text: string }} Caption */

function paragraphsOf(frame) {
  const root = frame.closest(".session, .run-view");
  const shown = (selector) => [...root.querySelectorAll(selector)].filter((part) => part.clientWidth > 0);
  return SOURCES.map(shown).find((parts) => parts.length) ?? [];
}

function* piecesOf(paragraph) {
  const walker = document.createTreeWalker(paragraph, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { data, parentElement } = walker.currentNode;
    const { color, fontWeight, textDecorationLine } = getComputedStyle(parentElement);
    // The page puts a margin after the verdict on a prediction.
    const text = parentElement.matches("b") ? `${data} ` : data;
    yield { text, color, weight: fontWeight, decoration: textDecorationLine };
  }
  yield { text: " ", color: "currentColor", weight: "400", decoration: "none" };
}

/** Returns the caption's text with single spaces, as the page shows it. */
export function runsOf(frame) {
  const runs = [];
  for (const piece of paragraphsOf(frame).flatMap((paragraph) => [...piecesOf(paragraph)])) {
    const followsSpace = runs.at(-1)?.text.endsWith(" ") ?? true;
    const spaced = piece.text.replaceAll(/[ \t\r\n]+/g, " ");
    const text = followsSpace ? spaced.replace(/^ /, "") : spaced;
    if (text) runs.push({ ...piece, text });
  }
  return runs;
}

function layoutOf(frame, size, padding = 0) {
  const width = (frame.clientWidth - 2 * (MARGIN + padding)) * LINE_SHARE;
  return { width, size, lineHeight: Math.round(size * LINE), fontFamily: portableFonts(getComputedStyle(frame).fontFamily) };
}

function textShape({ runs }, x, top, { size, lineHeight }) {
  const span = ({ text, color, weight, decoration }) => element("tspan", { fill: color, "font-weight": weight, "text-decoration": decoration }, text);
  return element("text", { x, y: top + lineHeight / 2 + size * 0.35, "font-size": size, ...KEEP_SPACES }, ...runs.map(span));
}

function setLines(lines, top, layout) {
  const shapes = lines.map((line, index) => textShape(line, MARGIN, top + MARGIN / 2 + index * layout.lineHeight, layout));
  return { shapes, text: shapes.map((shape) => shape.textContent).join("") };
}

/** @type {(frame: Element, top: number) => Caption} */
export function stillCaption(frame, top) {
  const layout = layoutOf(frame, FONT_PX);
  const lines = breakIntoLines(runsOf(frame), layout);
  return { ...setLines(lines, top, layout), height: lines.length > 0 ? lines.length * layout.lineHeight + MARGIN : 0 };
}

/** Returns the rows of a step's button, at the bottom of a frame. The frame has room for two of them. */
function setButton(frame, { label, isPressed }, bottom) {
  const token = (name) => getComputedStyle(frame).getPropertyValue(name).trim();
  const layout = layoutOf(frame, FONT_PX - 2, BUTTON_PADDING);
  const run = { text: label, color: token(isPressed ? "--on-accent" : "--accent"), weight: "600", decoration: "none" };
  const lines = breakIntoLines(label ? [run] : [], layout).slice(0, 2);
  if (lines.length === 0) return { shapes: [], height: 0 };
  const [width, height] = [Math.max(...lines.map((line) => line.width)) + 2 * BUTTON_PADDING, lines.length * layout.lineHeight + BUTTON_GAP];
  const top = bottom - MARGIN / 2 - height;
  const colors = { fill: isPressed ? token("--accent") : "none", stroke: token("--accent") };
  const texts = lines.map((line, index) => textShape(line, MARGIN + BUTTON_PADDING, top + BUTTON_GAP / 2 + index * layout.lineHeight, layout));
  return { shapes: [element("rect", { x: MARGIN, y: top, width, height, rx: 6, ...colors }), ...texts], height: height + BUTTON_GAP / 2 };
}

/**
 * Returns the captions for frames of an animation. A long text gets smaller, and a very long one takes several frames.
 * @type {(frame: Element, runs: object[], top: number, button: { label: string, isPressed: boolean }) => Caption[]}
 */
export function frameCaptions(frame, runs, top, button) {
  const footer = setButton(frame, button, top + FRAME_HEIGHT);
  const linesMax = ({ lineHeight }) => Math.floor((FRAME_HEIGHT - MARGIN - footer.height) / lineHeight);
  let layout = layoutOf(frame, FONT_PX);
  while (layout.size > FONT_PX_MIN && countLines(runs, layout) > linesMax(layout)) layout = layoutOf(frame, layout.size - 1);
  const lines = breakIntoLines(runs, layout);
  const captions = [];
  while (lines.length > linesMax(layout)) captions.push({ ...setLines(lines.splice(0, linesMax(layout)), top, layout), height: FRAME_HEIGHT });
  const last = setLines(lines, top, layout);
  return [...captions, { shapes: [...last.shapes, ...footer.shapes], height: FRAME_HEIGHT, text: last.text + button.label }];
}
