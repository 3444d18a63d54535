// Measures the time from a viewer's action in a task's run to the frame that shows it. The action is the first one, so the
// worker has no state of that run. The moments are spread evenly over the runs.

import { tasks } from "../../tests/browser/support/course.mjs";
import { keys, seek, settled, withoutOfflineCopy } from "../../tests/browser/support/session.mjs";

const GOLDEN_RATIO = (Math.sqrt(5) - 1) / 2;

// This runs in the page. It presses a key, and returns the milliseconds until the frame after which `selector` matches.
async function timeKey([key, selector]) {
  const start = performance.now();
  document.activeElement.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true }));
  do {
    if (performance.now() - start > 60_000) throw new Error(`${location.hash}: no ${selector}`);
    await new Promise(requestAnimationFrame);
  } while (!document.querySelector(selector));
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - start;
}

// Returns the times of a crash or restart of the first node, and of opening its menu, which needs no worker.
export async function actionTimes(page, open, ids = tasks) {
  await withoutOfflineCopy(page.context());
  const times = [];
  for (const [index, task] of ids.entries()) {
    await open(`#/${task}?program=solution`);
    await page.locator(`.run-choices a[href$="${task}"]`).waitFor();
    await settled(page);
    await keys(page, "End");
    await page.locator("[data-test=run-picture] .drawing").waitFor({ timeout: 120_000 });
    await seek(page, ((index + 1) * GOLDEN_RATIO) % 1);
    await keys(page);
    const menuMs = await page.evaluate(timeKey, ["1", "[data-test=menu]"]);
    const actionMs = await page.evaluate(timeKey, ["c", "[data-settled=true] [data-test=unjudged]"]);
    times.push({ task, menuMs, actionMs });
  }
  return times;
}
