// Tests that the page tells passed tasks, open bugs and survived hunts apart, and claims nothing before a hunt.

import { readFileSync } from "node:fs";
import { assertAccessible } from "../support/accessibility.mjs";
import { openTask, program, run, setProgram, showAllResults, showReading } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { WHOLE_HUNT } from "../support/hunts.mjs";
import { project } from "../support/projects.mjs";
import { SMALL_LAPTOP, button, link, part, says } from "../support/session.mjs";
import { ECHO, loadBackup, saveBackup, storeRecords } from "../support/work.mjs";

const TASK = "08-store/client-sessions";
const RIGHT = program(TASK, "solution");
// Only a hunt repeats a write.
const WRONG = RIGHT.replace('"client" not in command', '"client" not in command or command["type"] == "write"');

const expectStanding = (scope, standing) => expect(scope.locator(".standing").first()).toHaveAttribute("data-standing", standing);

async function runProgram(page, text) {
  await setProgram(page, text);
  await run(page);
}

test("a find stays open until a hunt is survived, and opens again if the bug returns", async ({ page, open }) => {
  const lesson = part(page, "lesson");
  await openTask(page, open, TASK);
  await runProgram(page, WRONG);
  await says(page, "verdict", "of the hunt fails");
  await showReading(page, "Story");
  await says(page, "story-reason", "Expected: ");
  await assertAccessible(page);
  await page.reload();
  await showReading(page, "Story");
  await says(page, "story-reason", "Expected: ");
  await says(page, "verdict", `Open bug. ${(await part(page, "story-reason").textContent()).slice(0, 40)}`);
  await assertAccessible(page);
  const older = await saveBackup(page);
  await run(page);
  await says(page, "verdict", "still fails");

  await runProgram(page, RIGHT);
  await says(page, "verdict", "The old run passes");
  await says(page, "verdict", /Survived.*The bug is closed after \d+ more runs/);
  await says(page, "verdict-label", "Passed");
  await loadBackup(page, JSON.stringify(older));
  await expectStanding(lesson, "survived");

  await runProgram(page, WRONG);
  await expectStanding(lesson, "open-bug");
  // Clearing the site's data must not leave the pass without its bug.
  await page.evaluate(() => (localStorage.clear(), dispatchEvent(new Event("focus"))));
  const { version, tasks } = await saveBackup(page);
  expect([version, tasks[TASK].hunts.survived]).toEqual([5, 1]);
}, { ...SMALL_LAPTOP, ...WHOLE_HUNT });

for (const [text, note, standing] of [[RIGHT, "found no failure", "survived"], [WRONG, "found a bug", "open-bug"]]) {
  test(`a hunt goes on after Next, and says that it ${note}`, async ({ page, open }) => {
    await openTask(page, open, TASK);
    await setProgram(page, text);
    // The first results of the hunt come after a second, so this click is always earlier.
    await page.evaluate(() => new MutationObserver(() => document.querySelector("[data-test~=solved] a")?.click())
      .observe(document.body, { childList: true, subtree: true }));
    await part(page, "run-button").click();
    await says(page, "background-hunt", note);
    await assertAccessible(page);
    await open("#/08-store");
    await expectStanding(page.locator(`[data-task="${TASK}"]`), standing);
  }, { ...SMALL_LAPTOP, ...WHOLE_HUNT });
}

test("a hunt that a reload has ended starts again, but not one that the learner has stopped", async ({ page, open }) => {
  const isRemembered = () => page.evaluate(() => "netsplit:1:hunting/01-messages/echo" in localStorage);
  await openTask(page, open, ECHO);
  await runProgram(page, program(ECHO, "solution"));
  await showAllResults(page);
  await button(page, "Stop the hunt").click();
  await expect.poll(isRemembered).toBe(false);
  await button(page, "Continue the hunt").click();
  await expect.poll(isRemembered).toBe(true);
  await openTask(page, open, "01-messages/init");
  await page.reload();
  await says(page, "background-hunt", "found no failure");
  await expect.poll(isRemembered).toBe(false);
  expect((await saveBackup(page)).tasks[ECHO].passes).toMatchObject([{ program: program(ECHO, "solution"), survived: 1 }]);
}, { ...SMALL_LAPTOP, ...WHOLE_HUNT });

test("no page makes a project's claim before the hunt, or while a bug is open", async ({ page, open }) => {
  const [id, passed] = ["projects/primary-backup", { seeds: 3, tried: true }];
  const finds = [["hunt_failover", 7]];
  for (const [hunts, standing] of [
    [{ finds: [], survived: 0 }, "passed"],
    [{ finds, survived: 6, bugs: { hunt_failover: 3 } }, "open-bug"],
    [{ finds, survived: 6, bugs: { hunt_failover: 4 } }, "survived"],
  ]) {
    await open("#/demos");
    await storeRecords(page, { [`progress:${id}`]: passed, [`progress:${id}?stage=6`]: passed, [`hunts:${id}`]: hunts });
    await open("#/projects");
    await expectStanding(page.locator("[data-project=primary-backup]"), standing);
    await expect(page.locator("[data-project=primary-backup]")).toContainText("6 of 6 stages passed");
    for (const [route, content] of [["course", "library"], [id, "stages"]]) {
      await open(`#/${route}`);
      await part(page, content).waitFor();
      await expect(page.getByText(project("primary-backup").achievement.split("** ")[1])).toHaveCount(standing === "survived" ? 1 : 0);
    }
    await expectStanding(part(page, "stages").locator("[aria-current]"), standing);
  }
  await says(page, "achievement", "Achievement: No split brain. One of your programs survived the hunt.");
});

// Commit 120376f2 wrote this storage and this backup. In `TASK`, a find came before a hunt that was survived.
const FORMAT_4 = JSON.parse(readFileSync(new URL("format-4.json", import.meta.url), "utf8"));

for (const source of ["storage", "backup"]) {
  test.always(`the ${source} of format 4 opens whole, with its marks and its open bug`, async ({ page, open }) => {
    await open("#/demos");
    if (source === "backup") await loadBackup(page, JSON.stringify(FORMAT_4.backup));
    else await page.evaluate((storage) => void Object.assign(localStorage, storage), FORMAT_4.storage);
    await open("#/course");
    await expectStanding(part(page, "path").locator(`[data-task="${ECHO}"]`), "passed");
    await expectStanding(part(page, "path").locator(`[data-task="${TASK}"]`), "survived");
    expect(await saveBackup(page)).toEqual(FORMAT_4.backup);
    await link(page.locator(".link-row", { hasText: "Open bugs" }), "Unique IDs").click();
    await expect(part(page, "stages").locator(".standing")).toHaveText(["Passed", "Open bug"]);
  });
}
