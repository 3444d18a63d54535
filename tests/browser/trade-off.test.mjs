// Tests the chart that compares the metrics of several runs.

import assert from "node:assert/strict";
import { openTask, program, run, setProgram } from "./course.mjs";
import { test } from "./harness.mjs";

test("a run with a changed parameter adds a second point to the chart", async ({ page, open }) => {
  await openTask(page, open, "03-gossip/batch");
  const solution = program("03-gossip/batch", "solution");
  assert.match(solution, /^FLUSH_MS = 100$/m);
  for (const ms of [100, 200]) {
    await setProgram(page, solution.replace(/^FLUSH_MS = 100$/m, `FLUSH_MS = ${ms}`));
    await run(page);
  }
  const points = page.locator("[data-scenario=rush] [data-test=trade] circle");
  const xPositions = await points.evaluateAll((circles) => circles.map((circle) => Number(circle.getAttribute("cx"))));
  assert.equal(xPositions.length, 2);
  assert.ok(xPositions[1] < xPositions[0], `a longer flush interval should cost fewer messages: ${xPositions}`);
  assert.match(await page.locator("[data-scenario=rush] .trade svg").getAttribute("aria-label"), /2 runs since you opened this page/);
});
