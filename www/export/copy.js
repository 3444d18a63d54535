// Copies a part of the page into SVG. Styles become attributes, which drawing programs and the upload filters of blogs
// understand better than CSS.

import { shownLines } from "./lines.js";

const LEFT_OUT = "button, select, input, dialog, .menu, .notice, .visually-hidden, .diagram-tools, .session-busy";
const PROPERTIES = ["fill", "stroke", "stroke-width", "stroke-opacity", "stroke-dasharray", "stroke-linecap",
  "stroke-linejoin", "paint-order", "font-size", "font-weight", "font-family", "font-style", "text-anchor", "fill-opacity"];

// Without this attribute, librsvg drops a space at the edge of a `tspan`.
export const KEEP_SPACES = { "xml:space": "preserve" };

/** Drawing programs ignore the font in a file. Arial is about as wide as ours, and most systems have it or its twin. */
export const portableFonts = (family) => family.replace(/"?Plex Sans"?/, '"Plex Sans", "IBM Plex Sans", Arial');

export function element(tag, attributes, ...children) {
  const node = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, value);
  node.append(...children);
  return node;
}

function styledCopy(original, inherited) {
  if (original instanceof Text) return original.data;
  const style = getComputedStyle(original);
  // The page hides a sentence that would answer the open question.
  if (style.visibility === "hidden") return "";
  const own = [...original.attributes].filter(({ name }) => !/^(class|data-|aria-)/.test(name));
  const attributes = Object.fromEntries(own.map(({ name, value }) => [name, value]));
  for (const name of PROPERTIES) if (style[name] !== inherited[name]) attributes[name] = style[name];
  if (attributes["font-family"]) attributes["font-family"] = portableFonts(style.fontFamily);
  if (original.matches("text") && original.querySelector("tspan")) Object.assign(attributes, KEEP_SPACES);
  if (style.opacity !== "1") attributes.opacity = style.opacity;
  if (style.textDecorationLine !== "none") attributes["text-decoration"] = style.textDecorationLine;
  return element(original.localName, attributes, ...[...original.childNodes].map((child) => styledCopy(child, style)));
}

function placeOf(box, origin) {
  return { x: box.x - origin.x, y: box.y - origin.y, width: box.width, height: box.height };
}

function withoutPadding({ x, y, width, height }, style) {
  const [top, right, bottom, left] = ["Top", "Right", "Bottom", "Left"].map((side) => Number.parseFloat(style[`padding${side}`]));
  return { x: x + left, y: y + top, width: width - left - right, height: height - top - bottom };
}

function isPainted(color) {
  return !/^rgba\(.*, 0\)$/.test(color);
}

// Returns the background of an element, and the borders at its top and left, which divide a scene.
function boxCopy(box, style) {
  const { x, y, width, height } = box;
  const shapes = isPainted(style.backgroundColor) ? [element("rect", { ...box, rx: Math.min(Number.parseFloat(style.borderRadius), height / 2), fill: style.backgroundColor })] : [];
  for (const [side, line] of [["Top", `h${width}`], ["Left", `v${height}`]]) {
    if (Number.parseFloat(style[`border${side}Width`]) > 0) shapes.push(element("path", { d: `M${x} ${y}${line}`, stroke: style[`border${side}Color`] }));
  }
  return shapes;
}

// The names of faults, the titles of a pair and the lanes of the timeline are HTML.
function textCopy(node, origin) {
  const style = getComputedStyle(node.parentElement);
  const font = { "font-size": style.fontSize, "font-weight": style.fontWeight, "font-style": style.fontStyle };
  return shownLines(node).map(({ text, place }) => {
    const { x, y, height } = placeOf(place, origin);
    return element("text", { x, y: y + height * 0.78, fill: style.color, ...font }, text);
  });
}

/**
 * Returns SVG elements for everything that a node of the page shows, apart from controls and notices.
 * @param {Node} node
 * @param {DOMRect} origin the box that becomes the whole picture
 * @returns {SVGElement[]}
 */
export function copyOf(node, origin) {
  if (node instanceof Text) return textCopy(node, origin);
  if (!(node instanceof Element) || node.matches(LEFT_OUT)) return [];
  const style = getComputedStyle(node);
  if (style.display === "none" || style.opacity === "0" || style.visibility === "hidden") return [];
  const box = placeOf(node.getBoundingClientRect(), origin);
  if (!(node instanceof SVGElement)) return [...boxCopy(box, style), ...[...node.childNodes].flatMap((child) => copyOf(child, origin))];
  const copy = styledCopy(node, {});
  for (const [name, pixels] of Object.entries(withoutPadding(box, style))) copy.setAttribute(name, Math.round(pixels));
  return [copy];
}
