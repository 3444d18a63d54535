// Turns what a cluster's frame shows into an SVG file, a PNG file or a frame of an animation. A file needs no other file.
// This script loads when the first picture is saved.

import { frameCaptions, runsOf, stillCaption } from "./caption.js";
import { copyOf, element, portableFonts } from "./copy.js";

const PNG_WIDTH = 1600;
const FONT_PATH = "generated/ibm-plex-sans-latin-wght-normal.woff2";
let font;

// Safari may draw a picture before it has read the font. Without `swap`, the labels would be invisible until then.
async function fontFace() {
  const response = await fetch(netsplitAddress.root + FONT_PATH);
  if (!response.ok) return "";
  const bytes = Array.from(new Uint8Array(await response.arrayBuffer()), (byte) => String.fromCharCode(byte));
  const source = `url(data:font/woff2;base64,${btoa(bytes.join(""))})`;
  return `@font-face{font-family:"Plex Sans";font-weight:100 700;font-display:swap;src:${source}}`;
}

const bottomOf = (frame) => Math.round(frame.getBoundingClientRect().height);

async function drawSvg(frame, title, caption) {
  // The timeline lies on top of the scene.
  const [origin, content] = [frame.getBoundingClientRect(), frame.querySelector(".session-timelines") ?? frame];
  const [width, top] = [Math.round(origin.width), bottomOf(frame)];
  const { backgroundColor, fontFamily } = getComputedStyle(frame.closest(".cluster"));
  const height = top + caption.height;
  const svg = element("svg", { viewBox: `0 0 ${width} ${height}`, width, height, role: "img", "font-family": portableFonts(fontFamily) },
    element("title", {}, title),
    element("rect", { width: "100%", height: "100%", fill: backgroundColor }),
    element("svg", { width, height: top }, ...copyOf(content, origin)),
    ...caption.shapes);
  // Without the font, the picture uses one of the reader's.
  font ||= await fontFace().catch(() => "");
  svg.append(element("style", {}, font));
  // A program can put control characters into a label, and XML forbids them.
  return new Blob([new XMLSerializer().serializeToString(svg).replace(/[\p{Cc}\uFFFE\uFFFF]/gu, " ")], { type: "image/svg+xml" });
}

async function toCanvas(svg, width) {
  const image = Object.assign(new Image(), { src: URL.createObjectURL(svg) });
  await image.decode().finally(() => URL.revokeObjectURL(image.src));
  const canvas = new OffscreenCanvas(width, Math.round((width * image.height) / image.width));
  canvas.getContext("2d", { willReadFrequently: true }).drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas;
}

/** @type {(frame: Element, title: string, format: "svg" | "png") => Promise<Blob>} */
export async function drawStill(frame, title, format) {
  const svg = await drawSvg(frame, title, stillCaption(frame, bottomOf(frame)));
  return format === "svg" ? svg : (await toCanvas(svg, PNG_WIDTH)).convertToBlob();
}

/**
 * Returns the frames that show this moment, each with the text of its caption. While the button is pressed, the
 * cluster moves, and only the end of a long caption stays.
 * @param {Element} frame
 * @param {string} label The words of the step's button, which may be empty.
 * @param {boolean} isPressed
 * @returns {Promise<{ image: ImageData, text: string }[]>}
 */
export async function drawFrames(frame, runs, label, isPressed) {
  const captions = frameCaptions(frame, runs, bottomOf(frame), { label, isPressed });
  const frames = [];
  for (const caption of isPressed ? captions.slice(-1) : captions) {
    const canvas = await toCanvas(await drawSvg(frame, "", caption), frame.clientWidth);
    frames.push({ image: canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height), text: caption.text });
  }
  return frames;
}

export const readCaption = (frame) => runsOf(frame);
