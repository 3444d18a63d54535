// Turns the stage and the picture of its data into an SVG or PNG file that needs no other file. Styles become attributes,
// which drawing programs and the upload filters of blogs understand better than CSS.

const PNG_WIDTH = 1600;
const FONT_PATH = "generated/ibm-plex-sans-latin-wght-normal.woff2";
const PROPERTIES = ["fill", "stroke", "stroke-width", "stroke-opacity", "stroke-dasharray", "stroke-linecap",
  "stroke-linejoin", "paint-order", "font-size", "font-weight", "font-family", "font-style", "text-anchor", "fill-opacity"];

function element(tag, attributes, ...children) {
  const node = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, value);
  node.append(...children);
  return node;
}

function styledCopy(original, inherited) {
  if (original instanceof Text) return original.data;
  const style = getComputedStyle(original);
  const own = [...original.attributes].filter(({ name }) => !/^(class|data-|aria-)/.test(name));
  const attributes = Object.fromEntries(own.map(({ name, value }) => [name, value]));
  for (const name of PROPERTIES) if (style[name] !== inherited[name]) attributes[name] = style[name];
  if (style.opacity !== "1") attributes.opacity = style.opacity;
  if (style.textDecorationLine !== "none") attributes["text-decoration"] = style.textDecorationLine;
  return element(original.localName, attributes, ...[...original.childNodes].map((child) => styledCopy(child, style)));
}

// Safari may draw a picture before it has read the font. Without `swap`, the labels would be invisible until then.
async function fontFace() {
  const response = await fetch(netsplitAddress.root + FONT_PATH);
  if (!response.ok) return "";
  const bytes = Array.from(new Uint8Array(await response.arrayBuffer()), (byte) => String.fromCharCode(byte));
  const source = `url(data:font/woff2;base64,${btoa(bytes.join(""))})`;
  return `@font-face{font-family:"Plex Sans";font-weight:100 700;font-display:swap;src:${source}}`;
}

// The switch of the scene can hide the stage or the picture of its data.
const isShown = (part) => part.clientWidth > 0 && getComputedStyle(part).opacity !== "0";

// The names of faults and of badges are HTML on top of the stage.
function note(parts, y) {
  if (!parts.length || !isShown(parts[0].closest(".stage"))) return "";
  const text = [...parts].map((part) => part.textContent).join(", ");
  return element("text", { x: 12, y, "font-size": 12, fill: getComputedStyle(parts[0]).color }, text);
}

// Returns a copy that has the place and size of the original in the scene. `scale` is pixels per unit of the stage.
function placedCopy(original, scene, scale) {
  const [copy, box] = [styledCopy(original, {}), original.getBoundingClientRect()];
  const place = { x: box.x - scene.x, y: box.y - scene.y, width: box.width, height: box.height };
  for (const [name, pixels] of Object.entries(place)) copy.setAttribute(name, Math.round(pixels / scale));
  return copy;
}

async function drawSvg(stage, title) {
  const layers = [...stage.parentElement.querySelectorAll(":is(.stage, .cluster-picture) > svg")];
  const [scene, stageBox] = [stage.parentElement.getBoundingClientRect(), layers[0].viewBox.baseVal];
  const scale = stage.clientWidth / stageBox.width;
  const [width, height] = [Math.round(scene.width / scale), Math.round(scene.height / scale)];
  const { backgroundColor, fontFamily } = getComputedStyle(stage.closest(".cluster"));
  const svg = element("svg", { viewBox: `0 0 ${width} ${height}`, width, height, role: "img", "font-family": fontFamily },
    element("title", {}, title),
    element("rect", { width: "100%", height: "100%", fill: backgroundColor }),
    ...layers.filter((layer) => isShown(layer.parentElement)).map((layer) => placedCopy(layer, scene, scale)),
    note(stage.querySelectorAll(".stage-faults span"), 16),
    note(stage.querySelectorAll(".stage-note"), stageBox.height - 6));
  // Without the font, the picture uses one of the reader's.
  svg.append(element("style", {}, await fontFace().catch(() => "")));
  // A program can put control characters into a label, and XML forbids them.
  return new Blob([new XMLSerializer().serializeToString(svg).replace(/\p{Cc}/gu, " ")], { type: "image/svg+xml" });
}

async function toPng(svg) {
  const image = Object.assign(new Image(), { src: URL.createObjectURL(svg) });
  await image.decode().finally(() => URL.revokeObjectURL(image.src));
  const canvas = new OffscreenCanvas(PNG_WIDTH, Math.round((PNG_WIDTH * image.height) / image.width));
  canvas.getContext("2d").drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas.convertToBlob();
}

globalThis.netsplitPicture = async (stage, title, extension) => {
  const svg = await drawSvg(stage, title);
  return extension === "png" ? toPng(svg) : svg;
};
