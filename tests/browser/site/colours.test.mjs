// Tests the page with colour blindness, a contrast theme and Dark Reader.

import { openDebugger, openTask, run, showTab } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { openSession } from "../support/session.mjs";
import { ECHO } from "../support/work.mjs";

// Deuteranopia and protanopia in linear RGB, by the model of Machado, Oliveira and Fernandes (2009).
const DEFICIENCIES = [
  [[0.367, 0.861, -0.228], [0.28, 0.673, 0.047], [-0.012, 0.043, 0.969]],
  [[0.152, 1.053, -0.205], [0.115, 0.786, 0.099], [-0.004, -0.048, 1.052]],
];
const TO_XYZ = [[0.434, 0.376, 0.19], [0.213, 0.715, 0.072], [0.018, 0.109, 0.873]];
// In CIELAB, 2.3 is just noticeable side by side. Small dots that lie apart get over six times that.
const DISTANCE_MIN = 15;

const times = (matrix, vector) => matrix.map((row) => Math.max(0, row.reduce((sum, value, at) => sum + value * vector[at], 0)));

function smallestDistance(colours, deficiency) {
  const seen = colours.map((colour) => {
    const linear = colour.match(/\d+/g).map((value) => ((value / 255 + 0.055) / 1.055) ** 2.4);
    const [x, y, z] = times(TO_XYZ, times(deficiency, linear)).map(Math.cbrt);
    return [116 * y, 500 * (x - y), 200 * (y - z)];
  });
  const distance = (one, other) => Math.hypot(...one.map((value, axis) => value - other[axis]));
  return Math.min(...seen.flatMap((one, index) => seen.slice(0, index).map((other) => distance(one, other))));
}

const allColours = (item) => [1, 2, 3, 4, 5, 6, 7].map((number) => {
  item.setAttribute("class", `d-point d-color-${number}`);
  return getComputedStyle(item).color;
});

test("a picture's colours differ with colour blindness, in every theme", async ({ page, open }) => {
  await openSession({ page, open }, "#/demo/consistent-hashing?step=2");
  for (const [colorScheme, forcedColors] of [["light", "none"], ["dark", "none"], ["dark", "active"]]) {
    await page.emulateMedia({ colorScheme, forcedColors });
    await expect(page.locator("html")).toHaveAttribute("data-theme", colorScheme);
    const colours = await page.locator(".d-point").first().evaluate(allColours);
    for (const deficiency of DEFICIENCIES) expect(smallestDistance(colours, deficiency)).toBeGreaterThan(DISTANCE_MIN);
  }
});

test("in a contrast theme, lines mark the completion, the selected event and the debugger's line", async ({ page, open }) => {
  await openTask(page, open, ECHO);
  await page.locator(".cm-content").press("Control+End");
  await page.keyboard.press("Control+Space");
  await expect(page.locator(".cm-tooltip li[aria-selected]")).toHaveCSS("outline-style", "solid");
  await run(page);
  await showTab(page, "Events");
  await expect(page.locator(".event.is-selected")).toHaveCSS("outline-style", "dashed");
  await openDebugger(page);
  await expect(page.locator(".cm-traced-current")).toHaveCSS("outline-style", "solid");
  await expect(page.locator(".cm-traced").first()).toHaveCSS("border-left-width", "3px");
}, { forcedColors: "active" });

test("the page asks Dark Reader to leave its colours alone", async ({ page, open }) => {
  await openSession({ page, open }, "#/demo/raft-log?view=embed");
  await expect(page.locator("head meta[name=darkreader-lock]")).toHaveCount(1);
});
