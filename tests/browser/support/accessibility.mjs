// Checks a page with axe.

import { AxeBuilder } from "@axe-core/playwright";
import { expect } from "@playwright/test";
import { rendered } from "./frames.mjs";

async function violations(page, selector) {
  await rendered(page);
  const axe = new AxeBuilder({ page }).options({ resultTypes: ["violations"] }).setLegacyMode();
  const results = await (selector ? axe.include(selector) : axe).analyze();
  return results.violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`);
}

// `selector` limits the check to a part of the page.
export const assertAccessible = (page, selector) => expect.poll(() => violations(page, selector)).toEqual([]);
