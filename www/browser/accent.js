// Replaces the accent colour. The colour is darkened for the light theme and lightened for the dark one, until text in
// it has a contrast ratio of 4.5:1 on all backgrounds of styles/base/tokens.css.

const THEMES = [
  { selector: ":root", ink: 0, surface: 255, isReadable: (luminance) => luminance <= 0.12 },
  { selector: ":root[data-theme=dark]", ink: 255, surface: 30, isReadable: (luminance) => luminance >= 0.34 },
];

const mix = (colour, grey, share) => colour.map((channel) => channel + (grey - channel) * share);
const rgb = (colour) => `rgb(${colour.map(Math.round)})`;

function luminance(colour) {
  const [red, green, blue] = colour.map((channel) => ((channel / 255 + 0.055) / 1.055) ** 2.4);
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

function rule(wanted, { selector, ink, surface, isReadable }) {
  let colour = wanted;
  while (!isReadable(luminance(colour))) colour = mix(colour, ink, 0.04);
  return `${selector} { --accent: ${rgb(colour)}; --focus: var(--accent);
    --accent-strong: ${rgb(mix(colour, ink, 0.25))}; --accent-soft: ${rgb(mix(colour, surface, 0.9))} }`;
}

// Any text other than three or six hex digits restores the default.
export function setAccent(text) {
  const digits = /^#?((?:[\da-f]{3}){1,2})$/i.exec(text)?.[1];
  document.adoptedStyleSheets = [];
  if (!digits) return;
  const colour = digits.match(digits.length === 3 ? /./g : /../g).map((part) => Number.parseInt(part.padEnd(2, part), 16));
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(THEMES.map((theme) => rule(colour, theme)).join(""));
  document.adoptedStyleSheets = [sheet];
}
