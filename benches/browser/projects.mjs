// Measures one Run of a project's stage with its reference solution.

import { openTask, setProgram } from "../../tests/browser/support/course.mjs";
import { projectSolution } from "../../tests/browser/support/projects.mjs";
import { part } from "../../tests/browser/support/session.mjs";

// Presses Run, and returns the seconds until the first scenario has a verdict and until the run ends.
function timeRun(button) {
  return new Promise((resolve) => {
    const start = performance.now();
    let [firstSeconds, hasBegun] = [undefined, false];
    new MutationObserver(() => {
      const seconds = (performance.now() - start) / 1000;
      const isBusy = document.querySelector("[data-test=run-bar][data-busy=true]") !== null;
      if (document.querySelector("[data-scenario][data-digest]")) firstSeconds ??= seconds;
      if (hasBegun && !isBusy) resolve({ firstSeconds, seconds });
      hasBegun ||= isBusy;
    }).observe(document.body, { subtree: true, childList: true, attributes: true });
    button.click();
  });
}

export async function stageTimes(page, open, slug, stage) {
  await openTask(page, open, `projects/${slug}?stage=${stage}`);
  await setProgram(page, projectSolution(slug));
  // The list of scenarios comes from the simulator, so that has loaded.
  await page.locator("[data-scenario]").first().waitFor({ state: "attached" });
  const times = await part(page, "run-button").evaluate(timeRun);
  if ((await part(page, "solved").count()) === 0) throw new Error(`the reference solution of ${slug} doesn't pass`);
  return times;
}
