// Checks a page with axe, and for a hidden focus, which axe can't see.

import { AxeBuilder } from "@axe-core/playwright";
import { expect } from "@playwright/test";
import { rendered } from "./frames.mjs";

const TAGS = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];

async function violations(page, selector) {
  await rendered(page);
  const axe = new AxeBuilder({ page }).options({ resultTypes: ["violations"] }).withTags(TAGS).setLegacyMode();
  const results = await (selector ? axe.include(selector) : axe).analyze();
  return results.violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`);
}

// `selector` limits the check to a part of the page.
export const assertAccessible = (page, selector) => expect.poll(() => violations(page, selector)).toEqual([]);

// Runs in the page. The browser scrolls to each control as it does for Tab, and then for Shift+Tab.
function obscuredControls() {
  const scope = [...document.querySelectorAll("dialog:modal")].at(-1) ?? document;
  const controls = [...scope.querySelectorAll("#app :is(a[href], button, input, select, summary)")];
  const isObscured = (control) => {
    control.focus();
    if (document.activeElement !== control) return false;
    const shows = ({ x, y, width, height }) => [y + 1, y + height / 2, y + height - 1].some((at) =>
      [x + 1, x + width / 2, x + width - 1].some((across) => control.contains(document.elementFromPoint(across, at))));
    return ![...control.getClientRects()].some(shows);
  };
  return [...controls, ...controls.toReversed()].filter(isObscured).map((control) => control.ariaLabel ?? control.textContent);
}

/** No control is wholly hidden while it has the focus (WCAG 2.4.11), and the page doesn't scroll sideways (1.4.10). */
export async function assertInReach(page, sizes) {
  for (const [width, height] of sizes) {
    await page.setViewportSize({ width, height });
    await rendered(page);
    const place = `${page.url()} at ${width}x${height}`;
    await expect.poll(() => page.evaluate(obscuredControls), place).toEqual([]);
    await expect(page.locator("html"), place).toHaveJSProperty("scrollWidth", width);
  }
}
