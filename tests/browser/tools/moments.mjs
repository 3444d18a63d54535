// Takes screenshots of a task in its four moments: just opened, the starter's run, own code's run, and a syntax error.

import { run, setProgram, showColumn } from "../support/course.mjs";

// A worker draws the pictures of a run after the run has ended.
const SETTLE_MS = 1_500;

/** `wrong` is a program that fails a check. Returns four PNG files as buffers. */
export async function fourMoments(page, url, wrong) {
  const shot = () => page.mouse.move(0, 0).then(() => page.waitForTimeout(SETTLE_MS)).then(() => page.screenshot());
  await page.goto(url);
  await page.locator(".cm-content").waitFor({ state: "attached" });
  await page.locator("#still").waitFor({ state: "detached" });
  const opened = await shot();
  const starter = await run(page).then(shot);
  await showColumn(page, "code");
  await setProgram(page, wrong.replace(/(def .*):$/m, "$1"));
  const syntaxError = await run(page).then(shot);
  await setProgram(page, wrong);
  const own = await run(page).then(shot);
  return [opened, starter, own, syntaxError];
}
