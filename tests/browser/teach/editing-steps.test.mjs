// Tests the steps of a demo while its author changes them: moving one, the warning about its picture, and Publish.

import { readFileSync } from "node:fs";
import { setProgram } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { root } from "../support/paths.mjs";
import { LAPTOP, button, clock, keys, openSession, part, says, settled } from "../support/session.mjs";

const [CLUSTER] = readFileSync(`${root}tracks/src/demo/new_demo.toml`, "utf8").split("\n[[buttons]]");
const step = (ms) => `\n[[steps]]\nstop_at = "${ms} ms"\nresult = "The sentence of ${ms}."\n`;
const SETTINGS = CLUSTER + step(5) + step(40);

async function openEditor({ page, open }) {
  await openSession({ page, open }, "#/make");
  await setProgram(page, SETTINGS);
  await page.locator("[data-test=maker][data-current=true]").waitFor();
  await says(page, "guide", "Step 1 of 2").then(() => settled(page));
}

test("an edit that changes the picture of a later step gets a warning, until the author has checked it", async ({ page, open }) => {
  await openEditor({ page, open });
  await page.locator("[data-checked-steps='2']").waitFor({ state: "attached" });
  // The first messages leave at 25 ms, so only the second step can differ.
  const slow = `latency_ms = [30, 30]\n${SETTINGS}`;
  await setProgram(page, slow);
  await expect(part(page, "changed-step")).toHaveText([/changed the picture of step 2/]);
  await setProgram(page, SETTINGS);
  await expect(part(page, "changed-step")).toHaveCount(0);
  await setProgram(page, slow);
  await button(part(page, "changed-step"), "Show").click();
  await says(page, "step-result", "The sentence of 40.");
  await button(page, "The sentence still fits").click();
  await expect(part(page, "changed-step")).toHaveCount(0);
}, LAPTOP);

test("a step moves to the preview's moment, and Publish has its small figure and the GIF", async ({ page, open }) => {
  await openEditor({ page, open });
  await button(page, "Sentences").click();
  const steps = part(page, "sentences").getByRole("listitem");
  await button(steps.nth(1), "Show").click();
  await says(page, "step-result", "The sentence of 40.");
  while ((await clock(page)) <= 40) await keys(page, "ArrowRight").then(() => settled(page));
  const moment = await clock(page);
  await button(steps.nth(0), "Move to the preview's moment").click();
  await expect(steps.nth(1)).toContainText(`Step 2, at ${moment}`);
  await says(page, "step-result", "The sentence of 5.");
  await button(page, "Publish").click();
  await part(page, "publish").getByText("Small figures").click();
  await says(page, "publish", 'controls="play" steps="2"');
  await expect(button(page, "Save the steps as GIF")).toBeVisible();
}, LAPTOP);
