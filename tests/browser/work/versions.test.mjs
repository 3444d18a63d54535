// Tests that a replaced program is kept and can be got back, and that a shared computer can be cleared.

import { assertAccessible } from "../support/accessibility.mjs";
import { fromMenu, openTask, program, run, setProgram, showColumn } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { CLIPBOARD, LAPTOP, PHONE, SANDBOX, WHOLE, button, openSession, part } from "../support/session.mjs";
import { ECHO, loadBackup, openTab, press, saveBackup, storeRecords } from "../support/work.mjs";

const WITH_CLIPBOARD = { ...LAPTOP, ...CLIPBOARD };
const MINE = `# mine\n${program(ECHO, "solution")}`;
const code = (page) => part(page, "editor").locator(".cm-content");
const expectProgram = (page, text) => expect(page.locator(".printed-program")).toHaveAttribute("data-text", text);

async function pasteOver(field, text) {
  await field.page().evaluate((text) => navigator.clipboard.writeText(text), text);
  await field.press("ControlOrMeta+a");
  await field.press("ControlOrMeta+v");
}

async function takeSolution(page) {
  await run(page);
  await press(page, "Compare with our solution");
  await part(page, "solution-take").click();
}

test.always("a program comes back after a reset, a paste or a solution, and a visit to another task", async ({ page, open }) => {
  await openTask(page, open, ECHO);
  await setProgram(page, MINE);
  for (const replace of [() => fromMenu(page, "Reset code"), () => pasteOver(code(page), "# pasted"), takeSolution]) {
    await replace(page);
    await button(page, "Restore it").waitFor();
    await open("#/01-messages/init");
    await part(page, "other-versions").waitFor({ state: "detached" });
    await page.goBack();
    await press(part(page, "other-versions"), "Show");
    await press(part(page, "version").first(), "Use this version");
    await expectProgram(page, MINE);
  }
  expect((await saveBackup(page)).tasks[ECHO].program.others).toEqual(["# pasted", program(ECHO, "solution")]);
}, WITH_CLIPBOARD);

test("a finger undoes a reset, and typing makes no versions", async ({ page, open, allowProblem }) => {
  await open(`#/${ECHO}`);
  await part(page, "lesson").waitFor();
  await showColumn(page, "code");
  // When a key replaces a selection, Chromium tries to keep that text's colour. The page's policy refuses this, which does no harm.
  allowProblem(/inline style|style-src-attr/);
  await code(page).press("ControlOrMeta+a");
  await page.keyboard.insertText("x");
  await page.keyboard.press("Backspace");
  await page.keyboard.type("# mine");
  await fromMenu(page, "Reset code");
  await expect(button(page, "Restore it")).toBeInViewport(WHOLE);
  await assertAccessible(page);
  await button(page, "Restore it").tap();
  await expectProgram(page, "# mine");
  await expect(part(page, "other-versions")).toHaveCount(0);
}, PHONE);

test("a paste of several files keeps the program, and an unfinished string keeps the tabs", async ({ page, open }) => {
  await openTask(page, open, "projects/unique-ids");
  await setProgram(page, "# mine\n");
  await pasteOver(code(page), 'import log\n# file: log.py\n"""The log."""\n# file: ring.py\ny = 2\n');
  await button(page, "Restore it").waitFor();
  await code(page).press("ControlOrMeta+End");
  await page.keyboard.insertText('"""To do');
  await expectProgram(page, /To do/);
  await page.reload();
  await expect(page.locator(".own-files button")).toHaveText(["main.py", "log.py", "ring.py"]);
  await press(part(page, "other-versions"), "Show");
  await press(page, "Use this version");
  await expectProgram(page, "# mine\n");
}, WITH_CLIPBOARD);

test("the sandbox and the demo editor keep a replaced text too", async ({ page, open }) => {
  const replaceAndRestore = async () => {
    await setProgram(page, "# mine");
    await pasteOver(code(page), "# pasted");
    await press(page, "Restore it");
    await expect(code(page)).toHaveText("# mine");
  };
  await openSession({ page, open }, SANDBOX);
  await press(page, "Edit the code");
  await replaceAndRestore();
  await open("#/make");
  await page.locator(".maker-editors").waitFor();
  await replaceAndRestore();
}, WITH_CLIPBOARD);

test("a kept version shows its time and only the lines that differ, also after a move to another browser", async ({ page, open, serveSite }) => {
  const starter = program(ECHO, "starter");
  await openTask(page, open, ECHO);
  for (const [time, line] of [["09:15", "first = 1"], ["11:40", "second = 2"]]) {
    // Playwright's own clock gives timers numbers that are too large for the page to cancel them.
    await page.evaluate((ms) => void (Date.now = () => ms), Date.parse(`2027-03-14T${time}:00Z`));
    await setProgram(page, `${starter}${line}\n`);
    await fromMenu(page, "Reset code");
    await button(page, "Restore it").waitFor();
  }
  const file = JSON.stringify(await saveBackup(page));
  const { url } = await serveSite();
  await openTask(page, (route) => page.goto(url + route), ECHO);
  await loadBackup(page, file);
  await press(part(page, "other-versions"), "Show");
  await expect(part(page, "version").locator("strong")).toHaveText([/Mar 14, 2027, 11:40/, /Mar 14, 2027, 9:15/]);
  await expect(part(page, "version").locator(".cm-changedLine, .cm-deletedLine")).toHaveText(["second = 2", "first = 1"]);
  await expect(part(page, "version").locator(".cm-line", { hasText: starter.split("\n")[0] })).toHaveCount(0);
  await assertAccessible(page);
}, { ...LAPTOP, timezoneId: "UTC", locale: "en-US" });

test("deleting all versions spares the one that has passed", async ({ page, open }) => {
  await openTask(page, open, ECHO);
  await setProgram(page, MINE);
  await run(page);
  for (const text of ["# a", "# b", "# c", "# d"]) await setProgram(page, text);
  await showColumn(page, "code");
  await press(part(page, "other-versions"), "Show");
  await press(page, "Delete all that have not passed");
  await assertAccessible(page);
  await press(page, "Delete them");
  await expect(part(page, "version")).toHaveText([/It has passed.*# mine/s]);
}, WITH_CLIPBOARD);

test("removing the work leaves nothing of it, although another tab has it open", async ({ page, open, context, site }) => {
  await openTask(page, open, "01-messages/init");
  await setProgram(page, "# private");
  const other = await openTab(context, site);
  await setProgram(other, "# private");
  await storeRecords(page, { student: "private" });
  await page.evaluate(() => (localStorage.neighbour = "another site"));
  await fromMenu(page, "Save or load your work");
  await press(page, "Remove my work from this browser");
  await Promise.all([page.waitForEvent("load"), other.waitForEvent("load"), press(page, "Remove everything")]);
  await openTask(page, open, ECHO);
  await expectProgram(page, program(ECHO, "starter"));
  await setProgram(page, "# next student");
  const stored = await page.evaluate(() => JSON.stringify({ ...localStorage }));
  expect(["private", "another site", "next student"].map((text) => stored.includes(text))).toEqual([false, true, true]);
}, WITH_CLIPBOARD);
