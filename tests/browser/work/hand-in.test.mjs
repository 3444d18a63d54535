// Tests that a hand-in says whether its very program has passed, and offers the one that has.

import { readFileSync } from "node:fs";
import { assertAccessible } from "../support/accessibility.mjs";
import { openTask, program, run, setProgram } from "../support/course.mjs";
import { download } from "../support/files.mjs";
import { expect, test } from "../support/harness.mjs";
import { LAPTOP, part, says } from "../support/session.mjs";
import { ECHO, loadBackup, press, saveBackup } from "../support/work.mjs";

const rightProgram = (owner) => `# ${owner}\n${program(ECHO, "solution")}`;
const expectPassed = (page, count) => expect(page.locator("main .progress-line")).toHaveAttribute("data-solved-count", String(count));

async function openAssignment(page, open) {
  await open("#/assign");
  await page.getByLabel("Title").fill("Lab 1");
  await page.locator(`input[value="${ECHO}"]`).check();
  await page.goto(await part(page, "snippet").innerText());
  await page.getByLabel("Your name").fill("student");
}

async function solve(page, open, owner) {
  await openTask(page, open, ECHO);
  await setProgram(page, rightProgram(owner));
  await run(page);
}

async function handedIn(page) {
  const file = await download(page, "Save the hand-in");
  return JSON.parse(readFileSync(file, "utf8")).tasks[ECHO].program.current;
}

test.always("after an edit, the assignment has no tick until the student takes the program that passed", async ({ page, open }) => {
  await solve(page, open, "mine");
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

// Commit 6dcf0a12 wrote this storage and this backup. Echo has passed, and was edited afterwards.
const FORMAT_5 = JSON.parse(readFileSync(new URL("format-5.json", import.meta.url), "utf8"));

for (const source of ["storage", "backup"]) {
  test.always(`the ${source} of format 5 opens whole, and its pass names no program`, async ({ page, open }) => {
    await open("#/demos");
    if (source === "backup") await loadBackup(page, JSON.stringify(FORMAT_5.backup));
    else await page.evaluate((storage) => void Object.assign(localStorage, storage), FORMAT_5.storage);
    await openAssignment(page, open);
    await expectPassed(page, 1);
    await says(page, "hand-in-task", "it isn't known whether with this version");
    expect(await saveBackup(page)).toEqual(FORMAT_5.backup);
  });
}
