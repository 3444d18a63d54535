// Tests each sampled task from end to end in one visit, because loading the simulator costs more than most runs.
// NETSPLIT_EVERY_MISTAKE selects all tasks and all their mistakes, instead of one mistake per sampled task.

import { checks, mistakes, nativeDigests, openAsOnePage, program, run, sampledTasks, setProgram } from "../support/course.mjs";
import { showOptions, tasks, toml, waitUntilAllPass, waitUntilIdle } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { button, part } from "../support/session.mjs";

// The sample has at least 100 digests, which cover every scenario of its tasks.
const DIGESTS_PER_TASK = 9;

const testsAllMistakes = Boolean(process.env.NETSPLIT_EVERY_MISTAKE);

async function starterFailsWithReasons(page) {
  await run(page);
  const failed = checks(page, "[data-outcome=fail]:not([data-check=activity])");
  await expect(failed.first(), "a check of the lesson fails").toBeAttached();
  const reasons = part(page, "reason").filter({ hasText: /.{16}/ });
  await expect(failed.filter({ hasNot: reasons }), "every failed check gives a reason").toHaveCount(0);
}

async function mistakeIsExplained(page, { slug, explanation, text }) {
  await setProgram(page, text);
  await run(page);
  await part(page, "nudge").click();
  await button(page, "Tell me the fix").click();
  const notes = async () => (await part(page, "nudge-text").locator("li").allTextContents()).map((note) => note.replace("The fix:", ""));
  await expect.poll(notes, `two presses give the explanation of ${slug}`).toContain(explanation.replaceAll("`", ""));
}

async function solutionPasses(page, task) {
  await setProgram(page, program(task, "solution"));
  await run(page);
  await waitUntilAllPass(page);
  await expect(part(page, "solved")).toBeVisible();
  await expect(part(page, "passed-box").locator("[data-earned=true]")).toHaveCount(toml(`${task}/task`).achievement ? 1 : 0);
}

async function startWithSeed(page, seed) {
  await showOptions(page);
  await part(page, "seed-input").fill(String(seed));
  await part(page, "run-button").click();
}

// The page shows the digests of a run's first seed. It has just run the solution from seed 1.
async function digestsMatchNative(page, task) {
  const rows = nativeDigests(task, DIGESTS_PER_TASK);
  expect(rows.length).toBeGreaterThanOrEqual(DIGESTS_PER_TASK);
  for (const seed of new Set(rows.map((row) => row.seed))) {
    if (seed !== 1) await startWithSeed(page, seed);
    for (const { scenario, digest } of rows.filter((row) => row.seed === seed)) {
      const result = page.locator(`[data-scenario="${scenario}"][data-seed="${seed}"][data-digest]`);
      await result.waitFor({ state: "attached" });
      await expect(result).toHaveAttribute("data-digest", digest);
    }
    // The run may already have ended, and `click()` would then wait for the disabled button.
    await part(page, "stop-button").dispatchEvent("click");
    await waitUntilIdle(page);
  }
}

async function progressIsSaved({ page, open }, task) {
  const solved = page.locator("[data-solved=true]");
  await open(`#/${task.split("/")[0]}`);
  await expect(solved).toHaveAttribute("data-task", task);
  await page.reload();
  await expect(solved).toHaveAttribute("data-task", task);
  await expect(page.locator(".task:has([data-standing=passed], [data-standing=survived])")).toHaveAttribute("data-task", task);
}

for (const task of testsAllMistakes ? tasks : sampledTasks) {
  test.always(`${task}: the starter fails, mistakes are explained, the solution passes, and determinism holds`, async ({ page, open }) => {
    await openAsOnePage(page, open, task);
    await expect(part(page, "nudge"), "nothing is offered before a run").toHaveCount(0);
    await starterFailsWithReasons(page);
    for (const mistake of mistakes(task).slice(0, testsAllMistakes ? Infinity : 1)) await mistakeIsExplained(page, mistake);
    await solutionPasses(page, task);
    await digestsMatchNative(page, task);
    await progressIsSaved({ page, open }, task);
  });
}
