// Tests the recipe and the terms of a lesson, and the verdict on a program that raises.

import { assertAccessible } from "../support/accessibility.mjs";
import { checks, openAsOnePage, openTask, program, run, setProgram, toml } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { LAPTOP, link, part, says } from "../support/session.mjs";

const TASK = "17-transactions/two-phase-commit";

test("the recipe is the last hint, and no part of the lesson", async ({ page, open }) => {
  await open(`#/${TASK}`);
  await expect(page.getByRole("heading", { name: "If the coordinator crashes" })).toBeVisible();
  await expect(part(page, "lesson")).not.toContainText("Stuck?");
  await page.getByRole("button", { name: "Hints" }).click();
  for (let shown = 0; shown <= toml(`${TASK}/task`).hints.length; shown += 1) await part(page, "hint-button").click();
  await expect(part(page, "hint").last().locator("li").last()).toBeVisible();
  await expect(part(page, "hint-button")).toBeDisabled();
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
  await openAsOnePage(page, open, "01-messages/echo");
  await setProgram(page, solution);
  await run(page);
  await setProgram(page, `${solution}\n\n@node.start\ndef broken():\n    return {}["x"]\n`);
  await run(page);
  await says(page, "verdict", "KeyError");
  await expect(checks(page, "[data-outcome=fail]").first()).toHaveAttribute("data-check", "uncaught-error");
  await expect(part(page, "solved")).toHaveCount(0);
  await expect(page.locator(".lesson-meta")).toContainText(/Passed|Survived the hunt/);
});

test("a table doesn't break a name in two", async ({ page, open }) => {
  await openTask(page, open, "14-logs/unclean-election");
  const name = part(page, "lesson").locator("th code", { hasText: "unclean.leader.election.enable" });
  await expect.poll(() => name.evaluate((code) => code.getClientRects().length)).toBe(1);
}, LAPTOP);

test("an untouched starter is no common mistake", async ({ page, open }) => {
  await openTask(page, open, "03-gossip/flood");
  await run(page);
  await says(page, "verdict", "Failed.");
  await part(page, "nudge").click();
  await says(page, "nudge-text", "Hint 1 of");
});
