// Tests the hunt that follows a green Run, its finds and its mark, and an assignment that demands it.

import { assertAccessible } from "../support/accessibility.mjs";
import { openTask, run, setProgram, showAllResults } from "../support/course.mjs";
import { choose, download } from "../support/files.mjs";
import { expect, test } from "../support/harness.mjs";
import { WHOLE_HUNT } from "../support/hunts.mjs";
import { netsplit } from "../support/program.mjs";
import { WRAPPING } from "../support/projects.mjs";
import { LAPTOP, button, link, part, says } from "../support/session.mjs";
import { loadBackup, saveBackup, storeRecords } from "../support/work.mjs";

const STAGE = "projects/unique-ids?stage=2";

const RIGHT = WRAPPING.replace(" % 90", "");

async function runProgram(page, program) {
  await setProgram(page, program);
  await run(page);
}

test("a hunt starts by itself, and its find is shrunk, kept in a backup and repeated", async ({ page, open }) => {
  await openTask(page, open, STAGE);
  await runProgram(page, WRAPPING);
  await says(page, "verdict", "of the hunt fails");
  await expect(part(page, "verdict")).toHaveAttribute("data-tone", "failed");
  await expect(part(page, "shrink-status")).toContainText("request");
  await expect(part(page, "run-button")).toBeFocused();
  await expect(part(page, "stages").locator("[data-passed=true]")).toHaveCount(2);
  await assertAccessible(page);

  const backup = await saveBackup(page);
  await page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes(":hunts:")).forEach((key) => localStorage.removeItem(key)));
  await page.reload();
  await loadBackup(page, JSON.stringify(backup));
  await run(page);
  await says(page, "verdict", "still fails");
  await runProgram(page, RIGHT);
  await says(page, "verdict", "The old run passes. The hunt is checking whether the bug is gone");
  await expect(page.locator("[data-scenario^=hunt]")).toHaveCount(0);
}, { ...LAPTOP, ...WHOLE_HUNT });

test("a button or an edit stops the hunt and ends its workers", async ({ page, open }) => {
  const workers = () => page.workers().length;
  await openTask(page, open, STAGE);
  await runProgram(page, RIGHT);
  await showAllResults(page);
  await says(page, "hunt", /[1-9]\d* runs/);
  await assertAccessible(page);
  await button(page, "Stop the hunt").click();
  // The page keeps one worker for runs, and a spare.
  await expect.poll(workers).toBe(2);
  const stoppedAt = await part(page, "hunt").locator("progress").getAttribute("value");
  await button(page, "Continue the hunt").click();
  await expect(part(page, "hunt").locator("progress")).not.toHaveAttribute("value", stoppedAt);
  await setProgram(page, WRAPPING);
  await says(page, "hunt", "Your change has stopped the hunt");
  await expect.poll(workers).toBe(2);
  await expect(page.locator(".standing[data-standing=survived]")).toHaveCount(0);
}, { ...LAPTOP, ...WHOLE_HUNT });

test("the hunt of a stage goes on in the next stage, and its button ends its workers", async ({ page, open }) => {
  await openTask(page, open, STAGE);
  await runProgram(page, RIGHT);
  await link(part(page, "solved"), "Next stage").click();
  await says(page, "background-hunt", "The hunt goes on");
  await expect.poll(() => page.workers().length).toBeGreaterThan(2);
  await part(page, "background-hunt").click();
  await assertAccessible(page);
  await button(page, "Stop the hunt").click();
  await expect.poll(() => page.workers().length).toBe(2);
  await expect(part(page, "background-hunt")).toHaveCount(0);
}, { ...LAPTOP, ...WHOLE_HUNT });

test("an assignment demands the hunt, and a stored mark doesn't change the grade", async ({ page, open }) => {
  await open("#/assign");
  await page.getByLabel("Title").fill("IDs");
  await page.getByLabel("must survive the hunt").check();
  await page.getByLabel("Or search all").fill("projects unique");
  await page.locator(`input[value="${STAGE}"]`).check();
  const address = await part(page, "snippet").innerText();
  await storeRecords(page, {
    "draft:projects/unique-ids": { text: WRAPPING },
    "hunts:projects/unique-ids": { finds: [], survived: 2 },
    [`progress:${STAGE}`]: { seeds: 3, tried: true },
  });
  await page.goto(address);
  await says(page, "hunt-demand", "must also survive");
  await says(page, "hand-in-task", "Run it again");
  await expect(page.locator(".task [data-standing=survived]")).toHaveCount(0);
  await page.getByLabel("Your name").fill("student");
  const handIn = await download(page, "Save the hand-in");
  expect(netsplit(".", "grade", handIn, "--assignment", address, "--csv", "-").stdout).toContain("student,fail");
  await link(page, "Grade hand-ins").click();
  await choose(page, "Choose files", handIn);
  await expect(part(page, "grades").getByRole("cell")).toHaveText(["fail", "0 of 1"]);
  await page.getByLabel("must survive the hunt").uncheck();
  await expect(part(page, "grades").getByRole("cell")).toHaveText(["pass", "1 of 1"]);
}, LAPTOP);
