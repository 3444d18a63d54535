// Tests that the same program, scenario and seed give the same trace natively and in Chromium. It compares at least 100
// digests, which cover every scenario.

import assert from "node:assert/strict";
import { nativeDigests, openTask, program, setProgram, tasks } from "./course.mjs";
import { test } from "./harness.mjs";

const COUNT = 100;
let table;

// Waits until `count` scenarios have run with this seed, and returns "scenario seed digest" for each.
async function pageDigests(page, seed, count) {
  const rows = page.locator(`[data-scenario][data-seed="${seed}"][data-digest]`);
  await rows.nth(count - 1).waitFor({ timeout: 60_000 });
  return rows.evaluateAll((rows) => rows.map((row) => `${row.dataset.scenario} ${row.dataset.seed} ${row.dataset.digest}`));
}

for (const task of tasks) {
  test(`${task}: the page computes the same digests as the native runner`, async ({ page, open }) => {
    table ??= nativeDigests(COUNT);
    assert.ok(table.length >= COUNT, `${table.length} digests`);
    const rows = table.filter((row) => row.task === task);
    assert.notEqual(rows.length, 0, "the native digests should include this task");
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
