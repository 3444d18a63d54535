// Tests the run view's tab that shows files before and after a crash.

import assert from "node:assert/strict";
import { assertAccessible } from "../support/accessibility.mjs";
import { openTask, run, showTab } from "../support/course.mjs";
import { test } from "../support/harness.mjs";
import { button, part, says } from "../support/session.mjs";

test("a failed run shows which bytes were synced, and which the crash took", async ({ page, open }) => {
  await openTask(page, open, "14-logs/record-checksums");
  await run(page);
  await showTab(page, "Disk");
  while (await button(page, "Previous crash").isEnabled()) await button(page, "Previous crash").click();
  assert.match(await part(page, "disk-view").innerText(), /is torn.*before.*bytes not synced.*after.*(lost|garbage)/s);
  await assertAccessible(page);
});

test("Raft nodes show their logs, and the buttons lead from crash to crash", async ({ page, open }) => {
  await openTask(page, open, "07-consensus/persistent-log");
  await run(page);
  await page.locator(".stage .log-cell").first().waitFor();
  await showTab(page, "Disk");
  await says(page, "disk-view", "Crash 3 of 3: n3");
  assert.ok(await button(page, "Next crash").isDisabled());
  await button(page, "Previous crash").click();
  await says(page, "disk-view", "Crash 2 of 3: n2");
}, { reducedMotion: "reduce" });
