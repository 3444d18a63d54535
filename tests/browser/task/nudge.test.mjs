// Tests the help that a learner asks for after a failure: the nudges, and the failure as text.

import { assertAccessible } from "../support/accessibility.mjs";
import { mistakes, openAsOnePage, openTask, program, readAsOnePage, run, setProgram, showReading, toml } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { CLIPBOARD, PHONE, SMALL_LAPTOP, WHOLE, button, part, says } from "../support/session.mjs";

const COMMIT = "07-consensus/commit-index";
// A task with hints of its own.
const FLOOD = "03-gossip/flood";
// The editor must not show the note, which is a comment in the mistake's file.
const mistake = (name) => mistakes(COMMIT).find(({ slug }) => slug === name).text.replace(/^# why: .*\n/m, "");
const HALF = mistake("half-is-enough");
const NUDGE = "Your leader commits an entry that only half of the nodes store.";
const CURE = "A majority is more than half";

async function runText(page, text) {
  await setProgram(page, text);
  await run(page);
}

async function copyAsText(page) {
  await button(part(page, "verdict"), "Copy as text").press("Enter");
  await says(page, "failure-text", "The text is on your clipboard");
  return page.evaluate(() => navigator.clipboard.readText());
}

test("a known mistake and its cure each wait for a press, and hints follow them", async ({ page, open }) => {
  await openAsOnePage(page, open, COMMIT);
  await runText(page, HALF);
  await says(page, "verdict-sentence", "only 2 of 4 nodes store");
  await button(part(page, "verdict"), "Explain").click();
  await part(page, "story").waitFor();
  await expect(page.locator("#app"), "neither the story nor the results name it").not.toContainText(NUDGE);
  await part(page, "nudge").press("Enter");
  await says(page, "nudge-text", `Is it yours?${NUDGE}`);
  await expect(page.locator("#app")).not.toContainText(CURE);
  await expect(button(page, "Tell me the fix")).toBeFocused();
  await page.keyboard.press("Enter");
  await says(page, "nudge-text", `${NUDGE}The fix: ${CURE}`);
  await assertAccessible(page);
  await page.keyboard.press("Enter");
  await says(page, "nudge-text", "Hint 1 of");
}, SMALL_LAPTOP);

test("a nudge stays until a Run fails differently", async ({ page, open }) => {
  await openAsOnePage(page, open, COMMIT);
  await runText(page, HALF);
  await part(page, "nudge").click();
  await runText(page, `${HALF}\n# No cure.\n`);
  await says(page, "nudge-text", NUDGE);
  await runText(page, mistake("commits-old-terms"));
  await expect(part(page, "nudge")).toHaveText("Give me a nudge");
  await expect(part(page, "nudge-text")).toHaveCount(0);
}, SMALL_LAPTOP);

test("on a phone, an unknown mistake gets the next hint, until none is left", async ({ page, open }) => {
  const count = toml(`${FLOOD}/task`).hints.length + 1;
  await open(`#/${FLOOD}`);
  await showReading(page, "Hints");
  await part(page, "hint-button").tap();
  await runText(page, "# Nobody answers.\n");
  for (let number = 2; number <= count; number += 1) {
    await part(page, "nudge").press("Enter");
    await expect(page.locator(".nudge-source")).toHaveText(`Hint ${number} of ${count}`);
    for (const shown of [page.locator(".nudge-source"), part(page, "nudge")]) await expect(shown).toBeInViewport(WHOLE);
  }
  await expect(part(page, "hint")).toHaveCount(count);
  await expect(button(page, "No hint is left")).toBeFocused();
  await runText(page, program(FLOOD, "starter"));
  await part(page, "nudge").tap();
  await says(page, "nudge-text", "You have seen every hint");
}, PHONE);

test("a hint begins with the function whose replacement makes the run pass, also on a phone", async ({ page, open }) => {
  await open(`#/${COMMIT}`);
  await readAsOnePage(page);
  await showReading(page, "Hints");
  await runText(page, program(COMMIT, "solution").replace(/^def learn_commit\(.*\n/m, "$&    return\n"));
  await expect(part(page, "nudge")).toBeVisible();
  await expect(page.locator("#app")).not.toContainText("in place of yours");
  await part(page, "nudge").tap();
  while (!(await page.locator(".nudge-source").textContent()).startsWith("Hint")) await part(page, "nudge").press("Enter");
  await says(page, "nudge-text", "This run passes with our learn_commit in place of yours.Hint 1 of");
  await expect(part(page, "nudge-proof")).toBeInViewport(WHOLE);
}, PHONE);

test("the nudge of a project is a hint of its stage", async ({ page, open }) => {
  await openTask(page, open, "projects/unique-ids?stage=2");
  await runText(page, "from sim import node\n");
  await part(page, "nudge").click();
  await says(page, "nudge-text", `Hint 1 of ${toml("projects/unique-ids/project").stages[1].hints.length}`);
});

test("Copy as text has the contract, the program that ran and the failure, but no help", async ({ page, open }) => {
  await openAsOnePage(page, open, COMMIT);
  await runText(page, HALF);
  await part(page, "nudge").click();
  await setProgram(page, "# Edited since.\n");
  const text = await copyAsText(page);
  for (const wanted of ["Neither function ever lowers `commit_index`", HALF.trim(), "`four_nodes`, seed 1", "only 2 of 4 nodes store"]) expect(text).toContain(wanted);
  for (const unwanted of [NUDGE, CURE, "from high to low", "Edited since"]) expect(text).not.toContain(unwanted);
  await assertAccessible(page);
  await page.keyboard.press("Escape");
  await expect(button(part(page, "verdict"), "Copy as text")).toBeFocused();
  await runText(page, "def broken(:\n");
  expect(await copyAsText(page)).toMatch(/line 1: def broken\(:\n.*never closed/);
}, { ...SMALL_LAPTOP, ...CLIPBOARD });
