// Turns what a cluster's frame shows into an SVG file, a PNG file or a frame of an animation. A file needs no other file.
// This script loads when the first picture is saved.

import { captionOf } from "./caption.js";
import { copyOf, element } from "./copy.js";

const PNG_WIDTH = 1600;
// All frames of an animation have one size, so their caption has room for four lines.
const FRAME_CAPTION_HEIGHT = 100;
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

async function drawSvg(frame, title, captionHeight) {
  // The timeline lies on top of the scene.
  const [origin, content] = [frame.getBoundingClientRect(), frame.querySelector(".session-timelines") ?? frame];
  const [width, top] = [Math.round(origin.width), Math.round(origin.height)];
  const caption = captionOf(frame, { top, width, height: captionHeight });
  const { backgroundColor, fontFamily } = getComputedStyle(frame.closest(".cluster"));
  const height = top + caption.height;
  const svg = element("svg", { viewBox: `0 0 ${width} ${height}`, width, height, role: "img", "font-family": fontFamily },
    element("title", {}, title),
    element("rect", { width: "100%", height: "100%", fill: backgroundColor }),
    element("svg", { width, height: top }, ...copyOf(content, origin)),
    ...caption.shapes);
  // Without the font, the picture uses one of the reader's.
  font ||= await fontFace().catch(() => "");
  svg.append(element("style", {}, font));
  // A program can put control characters into a label, and XML forbids them.
  return new Blob([new XMLSerializer().serializeToString(svg).replace(/\p{Cc}/gu, " ")], { type: "image/svg+xml" });
}

async function toCanvas(svg, width) {
  const image = Object.assign(new Image(), { src: URL.createObjectURL(svg) });
  await image.decode().finally(() => URL.revokeObjectURL(image.src));
  const canvas = new OffscreenCanvas(width, Math.round((width * image.height) / image.width));
  canvas.getContext("2d", { willReadFrequently: true }).drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas;
}

/**
 * @param {Element} frame
 * @param {string} title
 * @param {"svg" | "png" | "frame"} format
 * @returns {Promise<Blob | ImageData>}
 */
export async function draw(frame, title, format) {
  const svg = await drawSvg(frame, title, format === "frame" ? FRAME_CAPTION_HEIGHT : undefined);
  if (format === "svg") return svg;
  const canvas = await toCanvas(svg, format === "png" ? PNG_WIDTH : frame.clientWidth);
  return format === "png" ? canvas.convertToBlob() : canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
}
