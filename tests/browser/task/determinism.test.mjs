// Tests that the same program, scenario and seed give the same trace natively and in Chromium. It compares at least 100
// digests, which cover every scenario of the sampled tasks.

import assert from "node:assert/strict";
import { nativeDigests, openTask, program, sampledTasks, setProgram } from "../support/course.mjs";
import { test } from "../support/harness.mjs";

const DIGESTS_PER_TASK = 9;

// Waits until `count` scenarios have run with this seed, and returns "scenario seed digest" for each.
async function pageDigests(page, seed, count) {
  const rows = page.locator(`[data-scenario][data-seed="${seed}"][data-digest]`);
  await rows.nth(count - 1).waitFor({ timeout: 60_000 });
  return rows.evaluateAll((rows) => rows.map((row) => `${row.dataset.scenario} ${row.dataset.seed} ${row.dataset.digest}`));
}

for (const task of sampledTasks) {
  test(`${task}: the page computes the same digests as the native runner`, async ({ page, open }) => {
    const rows = nativeDigests(task, DIGESTS_PER_TASK);
    assert.ok(rows.length >= DIGESTS_PER_TASK, `${rows.length} digests`);
    await openTask(page, open, task);
    await setProgram(page, program(task, "solution"));
    for (const seed of new Set(rows.map((row) => row.seed))) {
      const expected = rows.filter((row) => row.seed === seed).map((row) => `${row.scenario} ${seed} ${row.digest}`);
      await page.locator("[data-test=seed-input]").fill(String(seed));
      await page.locator("[data-test=run-button]").click();
      const actual = await pageDigests(page, seed, expected.length);
      assert.deepEqual(expected.filter((row) => !actual.includes(row)), [], `seed ${seed}`);
      // The run may already have ended, and `click()` would then wait for the disabled button.
      await page.locator("[data-test=stop-button]").dispatchEvent("click");
      await page.locator("[data-test=run-bar][data-busy=false]").waitFor();
    }
  });
}
