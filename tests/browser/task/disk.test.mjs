// Tests the run view's tab that shows files before and after a crash.

import { assertAccessible } from "../support/accessibility.mjs";
import { openAsOnePage, openTask, run, showTab } from "../support/course.mjs";
import { rendered } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { button, part, says } from "../support/session.mjs";

test("a failed run shows which bytes were synced, and which the crash took", async ({ page, open }) => {
  await openTask(page, open, "14-logs/record-checksums");
  await run(page);
  await showTab(page, "Disk");
  const previous = button(page, "Previous crash");
  while (await previous.isEnabled()) await previous.click().then(() => rendered(page));
  await expect(part(page, "disk-view")).toHaveText(/is torn.*before.*bytes not synced.*after.*(lost|garbage)/s);
  await assertAccessible(page);
});

test("Raft's logs are drawn once, and the buttons lead from crash to crash", async ({ page, open }) => {
  await openAsOnePage(page, open, "07-consensus/persistent-log");
  await run(page);
  for (const row of ["n1 memory", "n1 file", "n2 memory", "n2 file"]) await says(page, "run-picture", row);
  await expect(page.getByText("The terms in each log")).toHaveCount(0);
  await showTab(page, "Disk");
  await says(page, "disk-view", "Crash 3 of 3: n3");
  await expect(button(page, "Next crash")).toBeDisabled();
  await button(page, "Previous crash").click();
  await says(page, "disk-view", "Crash 2 of 3: n2");
});
