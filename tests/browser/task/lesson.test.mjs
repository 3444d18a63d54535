// Tests the recipe and the terms of a lesson, and the verdict on a program that raises.

import { assertAccessible } from "../support/accessibility.mjs";
import { checks, openTask, program, run, setProgram } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { LAPTOP, link, part, says } from "../support/session.mjs";

const TASK = "17-transactions/two-phase-commit";

test("the recipe stays closed until the learner asks for it", async ({ page, open }) => {
  await open(`#/${TASK}`);
  const step = part(page, "lesson").locator("details li").first();
  await step.waitFor({ state: "attached" });
  await expect(step).toBeHidden();
  await expect(page.getByRole("heading", { name: "If the coordinator crashes" })).toBeVisible();
  await page.getByText("Stuck? Show the steps").click();
  await expect(step).toBeVisible();
});

test("a term opens its definition, and the glossary finds it", async ({ page, open }) => {
  await openTask(page, open, TASK);
  const term = page.locator("a.term", { hasText: "in doubt" });
  await term.press("Enter");
  await says(page, "definition", "in doubt");
  await assertAccessible(page);
  await page.keyboard.press("Escape");
  await expect(term).toBeFocused();
  await term.click();
  await link(page, "Open the glossary").click();
  await page.getByLabel("Find a term").fill("doubt");
  await expect(part(page, "glossary").locator("dt")).toHaveText(["in doubt"]);
});

test("an uncaught KeyError fails a run, and earlier progress stays", async ({ page, open }) => {
  const solution = program("01-messages/echo", "solution");
  await openTask(page, open, "01-messages/echo");
  await setProgram(page, solution);
  await run(page);
  await setProgram(page, `${solution}\n\n@node.start\ndef broken():\n    return {}["x"]\n`);
  await run(page);
  await says(page, "exception", "KeyError");
  await expect(checks(page, "[data-outcome=fail]").first()).toHaveAttribute("data-check", "uncaught-error");
  await expect(part(page, "solved")).toHaveCount(0);
  await expect(page.locator(".lesson-meta")).toContainText(/Passed|Survived the hunt/);
});

test("a table doesn't break a name in two", async ({ page, open }) => {
  await openTask(page, open, "07-consensus/log-matching");
  const name = part(page, "lesson").locator("th code", { hasText: "prev_log_index" });
  await expect.poll(() => name.evaluate((code) => code.getClientRects().length)).toBe(1);
}, LAPTOP);

test("an untouched starter is no common mistake", async ({ page, open }) => {
  await openTask(page, open, "03-gossip/flood");
  await run(page);
  await says(page, "run-progress", "did not pass");
  await expect(part(page, "similar-mistakes")).toHaveCount(0);
});
