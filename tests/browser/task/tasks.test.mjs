// Tests sampled tasks from end to end: the starter fails a check with a reason, the solution passes all checks, and the
// progress is saved.

import assert from "node:assert/strict";
import { checks, openTask, program, run, sampledTasks, setProgram, toml } from "../support/course.mjs";
import { test } from "../support/harness.mjs";

for (const task of sampledTasks) {
  test(`${task}: the starter fails with a reason`, async ({ page, open }) => {
    await openTask(page, open, task);
    await run(page);
    const failed = (await checks(page)).filter((row) => row.outcome === "fail" && row.check !== "activity");
    assert.notEqual(failed.length, 0, "a check of the lesson should fail");
    for (const row of failed) assert.ok(row.reason.length > 15, `${row.check} should give a reason: ${row.reason}`);
  });

  test(`${task}: the solution passes every check, and the progress is saved`, async ({ page, open }) => {
    await openTask(page, open, task);
    await setProgram(page, program(task, "solution"));
    await run(page);
    const rows = await checks(page);
    assert.notEqual(rows.length, 0);
    assert.deepEqual(rows.filter((row) => row.outcome !== "pass"), []);
    const achievements = await page.locator("[data-test=solved] [data-earned=true]").count();
    assert.equal(achievements, toml(`${task}/task`).achievement ? 1 : 0);
    for (const reload of [false, true]) {
      await open(`#/${task.split("/")[0]}`);
      if (reload) await page.reload();
      await page.locator(`[data-task="${task}"][data-solved=true]`).waitFor();
    }
    assert.equal(await page.locator("[data-solved=true]").count(), 1, "only this task should be solved");
  });
}
