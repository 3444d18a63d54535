// Tests that a hand-in says whether its very program has passed, and offers the one that has.

import { readFileSync } from "node:fs";
import { assertAccessible } from "../support/accessibility.mjs";
import { openTask, program, run, setProgram, showColumn, showOptions } from "../support/course.mjs";
import { download } from "../support/files.mjs";
import { expect, test } from "../support/harness.mjs";
import { LAPTOP, part, says } from "../support/session.mjs";
import { ECHO, expectPassed, loadBackup, openAssignment, press, saveBackup, waitForSolved } from "../support/work.mjs";

const rightProgram = (owner) => `# ${owner}\n${program(ECHO, "solution")}`;

async function solve(page, open, owner) {
  await openTask(page, open, ECHO);
  await setProgram(page, rightProgram(owner));
  await run(page);
}

async function handedIn(page) {
  const file = await download(page, "Save the hand-in");
  return JSON.parse(readFileSync(file, "utf8")).tasks[ECHO].program.current;
}

test("after an edit, the assignment has no tick until the student takes the program that passed", async ({ page, open }) => {
  await solve(page, open, "mine");
  await showColumn(page, "code");
  await part(page, "editor").locator(".cm-content").pressSequentially("broken ");
  await expect(page.locator(".printed-program")).toHaveAttribute("data-text", /^broken /);
  await openAssignment(page, open);
  await says(page, "hand-in-task", "changed since it passed");
  await expectPassed(page, 0);
  await assertAccessible(page);
  await press(page, "Use the program that passed");
  await says(page, "hand-in-task", "This program has passed");
  await expectPassed(page, 1);
  expect(await handedIn(page)).toBe(rightProgram("mine"));
  expect((await saveBackup(page)).tasks[ECHO].program.others).toEqual([expect.stringContaining("broken")]);
}, LAPTOP);

test("on a computer that another student has used, the form asks for the version", async ({ page, open, serveSite }) => {
  const home = await serveSite();
  await solve(page, (route) => page.goto(home.url + route), "mine");
  const file = JSON.stringify(await saveBackup(page));
  await solve(page, open, "theirs");
  await openAssignment(page, open);
  expect(await loadBackup(page, file)).toContain("still use the program that was already in this browser");
  await says(page, "hand-in-task", "This browser has 2 versions");
  await press(page, "Choose a version");
  await expect(page.locator(".version")).toHaveText([/Current version.*# theirs/s, /It has passed.*# mine/s]);
  await press(page, "Use this version");
  expect(await handedIn(page)).toBe(rightProgram("mine"));
}, LAPTOP);

test("a pass counts only with the options of grading, and only in its own simulator", async ({ page, open, serveSite }) => {
  await openTask(page, open, ECHO);
  await setProgram(page, rightProgram("mine"));
  await showOptions(page);
  await part(page, "seed-input").fill("7");
  await run(page);
  await openAssignment(page, open);
  await says(page, "hand-in-task", "Run this program with seed 1");
  await page.goto("about:blank");
  await solve(page, open, "mine");
  const file = JSON.stringify(await saveBackup(page));
  const asLaterRelease = (content) =>
    content.type.startsWith("text/html") ? { ...content, body: String(content.body).replace(/(?<="netsplit-simulator" content=")\w+/, "later") } : content;
  for (const [change, remark] of [[undefined, "This program has passed"], [asLaterRelease, "another version of Netsplit"]]) {
    const { url } = await serveSite({ change });
    await openAssignment(page, (route) => page.goto(url + route));
    await loadBackup(page, file);
    await says(page, "hand-in-task", remark);
  }
}, LAPTOP);

const EARLIER_FORMATS = {
  // Commit 6dcf0a12 wrote this storage and this backup. Echo has passed, and was edited afterwards.
  5: "it isn't known whether with this version",
  // Commit 620b974a wrote these. Echo has passed and survived its hunt, and has another version. A project has passed a stage.
  6: "Your pass is from another version of Netsplit",
};

// The backups of these formats had no road, but their storage had one.
const ROADS = { 5: { path: "", step: "projects/unique-ids" } };

for (const [format, remark] of Object.entries(EARLIER_FORMATS)) {
  const { storage, backup } = JSON.parse(readFileSync(new URL(`format-${format}.json`, import.meta.url), "utf8"));
  for (const source of ["storage", "backup"]) {
    test.always(`the ${source} of format ${format} opens whole, and only the course keeps its tick`, async ({ page, open }) => {
      await open("#/demos");
      if (source === "backup") await loadBackup(page, JSON.stringify(backup));
      else await page.evaluate((storage) => void Object.assign(localStorage, storage), storage);
      await openAssignment(page, open);
      await says(page, "hand-in-task", remark);
      await expectPassed(page, 0);
      expect(await saveBackup(page)).toEqual({ ...backup, road: source === "storage" ? ROADS[format] : undefined });
      await open("#/course");
      await waitForSolved(page, 1);
    });
  }
}
