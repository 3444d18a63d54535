// `node previews.mjs SITE` turns the SVG files in the site's folder `previews` into PNG files, because link previews
// don't show SVG.

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { Resvg, initWasm } from "@resvg/resvg-wasm";
import UPNG from "upng-js";

const [WIDTH, HEIGHT, MARGIN] = [800, 420, 24];
// With a palette, the hundreds of previews take a third of the space.
const COLOURS = 64;

const [site] = process.argv.slice(2);
const folder = join(site, "previews");
const source = (path) => readFileSync(new URL(path, import.meta.url));
const font = { fontBuffers: [source("fonts/ibm-plex-sans-latin-wght-normal.woff2")] };

/** Fits a picture into the frame of a preview. The picture's styles give the paper its colour. */
function framed(svg) {
  const place = `x="${MARGIN}" y="${MARGIN}" width="${WIDTH - 2 * MARGIN}" height="${HEIGHT - 2 * MARGIN}"`;
  const inner = svg.replace(/<svg([^>]*)>/, (_, attributes) => `<svg ${place}${attributes.replace(/ (width|height)="[^"]*"/g, "")}>`);
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${HEIGHT}">
    <rect class="d-paper" width="100%" height="100%" fill="white"/>${inner}</svg>`;
}

function toPng(svg) {
  const renderer = new Resvg(svg, { font });
  const image = renderer.render();
  const png = new Uint8Array(UPNG.encode([image.pixels.buffer], WIDTH, HEIGHT, COLOURS));
  image.free();
  renderer.free();
  return png;
}

await initWasm(readFileSync(createRequire(import.meta.url).resolve("@resvg/resvg-wasm/index_bg.wasm")));
mkdirSync(folder, { recursive: true });
writeFileSync(join(folder, "netsplit.svg"), source("icons/netsplit.svg"));
for (const name of readdirSync(folder).filter((name) => name.endsWith(".svg"))) {
  const svg = framed(readFileSync(join(folder, name), "utf8"));
  writeFileSync(join(folder, name.replace(/svg$/, "png")), toPng(svg));
  rmSync(join(folder, name));
}
