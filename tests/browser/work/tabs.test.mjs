// Tests that two tabs with the same task lose nothing. playground-ui/src/store/model tries the other orders of their writes.

import { readFileSync } from "node:fs";
import { fromMenu, openTask, program, run, setProgram } from "../support/course.mjs";
import { rendered } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { CLIPBOARD, LAPTOP, button, part, says } from "../support/session.mjs";
import { ECHO, loadBackup, openTab, press, saveBackup } from "../support/work.mjs";

const COMMIT = "07-consensus/commit-index";
const SOLUTION = program(ECHO, "solution");
const code = (page) => part(page, "editor").locator(".cm-content");
const savedTexts = async (page) => Object.values((await saveBackup(page)).tasks[ECHO].program).flat();
const expectProgram = (page, text) => expect(page.locator(".printed-program")).toHaveAttribute("data-text", text);

async function typeAtEnd(page, text) {
  await code(page).press("ControlOrMeta+End");
  await page.keyboard.insertText(text);
  await rendered(page);
}

function recordWrites() {
  globalThis.writes = [];
  for (const name of ["setItem", "removeItem"]) {
    const write = Storage.prototype[name];
    Storage.prototype[name] = function (key, ...rest) {
      globalThis.writes.push(key);
      write.call(this, key, ...rest);
    };
  }
}

const REPLACEMENTS = {
  "a reset": (page) => fromMenu(page, "Reset code"),
  async "a paste"(page) {
    await page.evaluate(() => navigator.clipboard.writeText("# pasted"));
    await code(page).press("ControlOrMeta+a");
    await code(page).press("ControlOrMeta+v");
  },
  async "another version"(page) {
    await press(part(page, "other-versions"), "Show");
    await press(part(page, "version").last(), "Use this version");
  },
  async "our solution"(page) {
    await run(page);
    await press(page, "Compare with our solution");
    await part(page, "solution-take").click();
  },
};

for (const [name, replace] of Object.entries(REPLACEMENTS)) {
  test.always(`beside an idle tab, ${name} keeps the program, and the idle tab writes nothing`, async ({ context, site }) => {
    const busy = await openTab(context, site);
    for (const text of ["# first", `# second\n${SOLUTION}`]) await setProgram(busy, text);
    const idle = await context.newPage();
    await idle.addInitScript(recordWrites);
    await openTask(idle, (route) => idle.goto(site.url + route), ECHO);
    await busy.bringToFront();
    await typeAtEnd(busy, "# typed");
    await says(idle, "other-versions", "saved in place of this one");
    await replace(busy);
    await button(busy, "Restore it").waitFor();
    await idle.evaluate(() => dispatchEvent(new Event("focus")));
    await rendered(idle);
    expect(await idle.evaluate(() => globalThis.writes)).toEqual([]);
    await busy.reload();
    expect(await savedTexts(busy)).toContain(`# second\n${SOLUTION}# typed`);
  }, { ...LAPTOP, ...CLIPBOARD });
}

test("a tab that goes on typing in a program leaves the version that another tab has kept of it", async ({ context, site }) => {
  const first = await openTab(context, site);
  await setProgram(first, "# mine");
  const second = await openTab(context, site);
  await fromMenu(second, "Reset code");
  await says(first, "other-versions", "Both are kept");
  await typeAtEnd(first, " and more");
  await press(second, "Restore it");
  await expectProgram(second, "# mine");
  expect(await savedTexts(second)).toEqual(["# mine", "# mine and more"]);
}, LAPTOP);

const turnTo = (page, number) => page.locator(".part-row button").nth(number - 1).click();

test("two tabs keep each other's answers", async ({ context, site }) => {
  const tabs = [await openTab(context, site, COMMIT), await openTab(context, site, COMMIT)];
  for (const [index, tab] of tabs.entries()) {
    await turnTo(tab, index + 1);
    await tab.locator(".part-choice:visible").first().click();
    await says(tab, "answer", "You said");
  }
  const third = await openTab(context, site, COMMIT);
  for (const number of [1, 2]) {
    await turnTo(third, number);
    await expect(part(third, "lesson")).toHaveAttribute("data-part", String(number));
    await says(third, "answer", "You said");
  }
}, LAPTOP);

// Commit 390a15e2d wrote this storage and this backup. Echo has passed and has two other versions, and another task has an answer.
const FORMAT_8 = JSON.parse(readFileSync(new URL("format-8.json", import.meta.url), "utf8"));

for (const source of ["storage", "backup"]) {
  test.always(`the ${source} of format 8 opens whole, and stays whole after an edit and a deletion`, async ({ page, open }) => {
    const before = FORMAT_8.backup.tasks[ECHO];
    await open("#/demos");
    if (source === "backup") await loadBackup(page, JSON.stringify(FORMAT_8.backup));
    else await page.evaluate((storage) => void Object.assign(localStorage, storage), FORMAT_8.storage);
    expect(await saveBackup(page)).toEqual(FORMAT_8.backup);
    await openTask(page, open, COMMIT);
    await expect(part(page, "answer").filter({ hasText: "You said" })).toHaveCount(source === "storage" ? 1 : 0);
    await openTask(page, open, ECHO);
    await typeAtEnd(page, "# more");
    await press(part(page, "other-versions"), "Show");
    await press(part(page, "version").filter({ hasText: "# first attempt" }), "Delete");
    await page.reload();
    const edited = { current: `${before.program.current}# more`, others: ["# second attempt\n"] };
    expect((await saveBackup(page)).tasks[ECHO]).toEqual({ ...before, program: edited });
  }, LAPTOP);
}
