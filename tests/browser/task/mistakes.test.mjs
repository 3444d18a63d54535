// Tests that the page offers the explanation of a known mistake when a program fails in the same way. It tests one
// mistake per sampled task, or all mistakes of the course if NETSPLIT_EVERY_MISTAKE is set.

import assert from "node:assert/strict";
import { mistakes, openTask, run, sampledTasks, setProgram, tasks } from "../support/course.mjs";
import { test } from "../support/harness.mjs";
import { shuffled } from "../support/sample.mjs";

const testsAllMistakes = Boolean(process.env.NETSPLIT_EVERY_MISTAKE);

for (const task of testsAllMistakes ? tasks : sampledTasks) {
  const chosen = testsAllMistakes ? mistakes(task) : shuffled(mistakes(task)).slice(0, 1);
  for (const { slug, explanation, text } of chosen) {
    test(`${task}: the page offers the explanation of the mistake ${slug}`, async ({ page, open }) => {
      await openTask(page, open, task);
      assert.equal(await page.locator("[data-test=similar-mistakes]").count(), 0, "nothing should be offered before a run");
      await setProgram(page, text);
      await run(page);
      const offer = page.locator("[data-test=similar-mistakes]");
      await offer.locator("summary").click();
      const offered = await offer.locator("li").allInnerTexts();
      const rendered = explanation.replaceAll("`", "");
      assert.ok(offered.includes(rendered), `${rendered} is not among ${offered.join(" | ")}`);
    });
  }
}
