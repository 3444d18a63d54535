// Checks a page with axe.

import assert from "node:assert/strict";
import { AxeBuilder } from "@axe-core/playwright";

export async function assertAccessible(page) {
  const { violations } = await new AxeBuilder({ page }).setLegacyMode().analyze();
  assert.deepEqual(violations.map(({ id, nodes }) => `${id}: ${nodes[0].html}`), []);
}
