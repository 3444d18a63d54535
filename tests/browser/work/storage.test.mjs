// Tests that work survives a second tab, and storage that is blocked, full or cleared.

import assert from "node:assert/strict";
import { assertAccessible } from "../support/accessibility.mjs";
import { slotButton, swap } from "../support/challenge.mjs";
import { fromMenu, openTask, program, run, setProgram } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { WHOLE, part, says } from "../support/session.mjs";
import { ECHO, fillStorage, openTab, press, saveBackup, storedEntries, waitForProgram, waitForSolved } from "../support/work.mjs";

const versionsOf = (page) => page.locator("[data-test=other-versions]");
const savedProgram = async (page) => (await saveBackup(page)).tasks[ECHO].program;
const asksBeforeClosing = (page) => page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));

test("two tabs keep both versions and say so", async ({ context, site }) => {
  const tabs = [await openTab(context, site), await openTab(context, site)];
  for (const [turn, text] of ["# a", "# b", "# a2", "# b2"].entries()) {
    await setProgram(tabs[turn % 2], text);
    const other = versionsOf(tabs[(turn + 1) % 2]);
    await press(other, "Show");
    await other.getByText(text).waitFor();
    await press(other, "Close");
  }
  const [page, second] = tabs;
  await second.close();
  await page.reload();
  await waitForProgram(page, "# b2");
  await press(versionsOf(page), "Show");
  await press(page, "Use this version");
  await waitForProgram(page, "# a2");
  assert.deepEqual(await savedProgram(page), { current: "# a2", others: ["# b2"] });
  await press(versionsOf(page), "Show");
  await press(page, "Delete");
  await versionsOf(page).waitFor({ state: "detached" });
  assert.deepEqual(await savedProgram(page), { current: "# a2", others: [] });
});

test("a tab that is opened later can't replace the program of an open one", async ({ context, site }) => {
  const first = await openTab(context, site);
  await setProgram(first, "# first");
  const second = await openTab(context, site);
  await setProgram(second, "# second");
  await versionsOf(second).waitFor();
  assert.deepEqual(await savedProgram(second), { current: "# second", others: ["# first"] });
});

test("a failed run doesn't undo a success in another tab", async ({ page, open, context, site }) => {
  await open("#/course");
  const [solver, other] = [await openTab(context, site), await openTab(context, site)];
  await setProgram(solver, program(ECHO, "solution"));
  await run(solver);
  await waitForSolved(page, 1);
  await solver.close();
  await run(other);
  assert.deepEqual((await saveBackup(other)).tasks[ECHO].progress, { seeds: 3, tried: true });
});

test("with blocked storage, work lasts as long as the page and goes into a file", async ({ page, open }) => {
  await page.addInitScript(() =>
    Object.defineProperty(window, "localStorage", { get() { throw new DOMException("denied", "SecurityError"); } }));
  await openTask(page, open, ECHO);
  await expect.poll(() => asksBeforeClosing(page)).toBe(false);
  await setProgram(page, "# mine");
  await page.getByText("Couldn't save your code").waitFor();
  await open();
  await page.locator("[data-test=storage-blocked]").waitFor();
  await openTask(page, open, ECHO);
  await waitForProgram(page, "# mine");
  await expect.poll(() => asksBeforeClosing(page)).toBe(true);
  assert.equal((await savedProgram(page)).current, "# mine");
  await expect.poll(() => asksBeforeClosing(page)).toBe(false);
});

test("full storage is reported, and the open program is saved once it is cleared", async ({ page, open, context, site }) => {
  await open();
  const tab = await openTab(context, site);
  await tab.evaluate(fillStorage);
  await setProgram(tab, "# mine");
  await tab.getByText("Couldn't save your code").waitFor();
  await page.evaluate(() => localStorage.clear());
  await tab.getByText("Saved in this browser only").waitFor({ state: "attached" });
  // The browser's settings clear the storage without an event.
  await tab.evaluate(() => (localStorage.clear(), dispatchEvent(new Event("focus"))));
  await tab.reload();
  await waitForProgram(tab, "# mine");
});

test("with full storage, a reset keeps the stored program, and deleting a version makes room", async ({ page, open }) => {
  await openTask(page, open, ECHO);
  for (const text of ["# long\n".repeat(2_000), "# mine"]) await setProgram(page, text);
  await page.evaluate(fillStorage);
  await fromMenu(page, "Reset code");
  await page.getByText("Couldn't save your code").waitFor();
  expect(await storedEntries(page, "draft", ECHO)).toContainEqual(expect.objectContaining({ text: "# mine" }));
  await press(versionsOf(page), "Show");
  await press(part(page, "version").last(), "Delete");
  await page.getByText("Couldn't save your code").waitFor({ state: "detached" });
  await page.reload();
  assert.deepEqual(await savedProgram(page), { current: program(ECHO, "starter"), others: ["# mine"] });
});

test("a win that can't be stored says so on every page, and is stored once there is room", async ({ page, open }) => {
  await open("#/demo/big-sale");
  await slotButton(page, "cache").waitFor();
  await page.evaluate(fillStorage);
  await swap(page, "cache", "Cleared on write");
  await says(page, "unsaved-wins", "Couldn't save your progress");
  await assertAccessible(page);
  await open("#/challenges");
  await expect(page.locator(".demo-card.is-done")).toHaveCount(1);
  await expect(part(page, "unsaved-wins")).toBeInViewport(WHOLE);
  await page.evaluate(() => (delete localStorage.filler, dispatchEvent(new Event("focus"))));
  await expect(part(page, "unsaved-wins")).toHaveCount(0);
  await page.reload();
  await expect(page.locator(".demo-card.is-done")).toHaveCount(1);
});

test("a very long program survives a reload", async ({ page, open }) => {
  const text = "# a line of a pasted log\n".repeat(20_000);
  await openTask(page, open, ECHO);
  await setProgram(page, text);
  await page.reload();
  await page.locator("[data-test=editor][data-state=ready]").waitFor();
  assert.equal((await savedProgram(page)).current.length, text.length);
});

test("the page asks the browser to keep its storage once, after the first solved task", async ({ page, open }) => {
  await page.addInitScript(() => (StorageManager.prototype.persist = async () => (sessionStorage.asked = Number(sessionStorage.asked ?? 0) + 1)));
  const asked = () => page.evaluate(() => sessionStorage.asked);
  await openTask(page, open, ECHO);
  await run(page);
  expect(await asked()).toBeUndefined();
  await setProgram(page, program(ECHO, "solution"));
  await run(page);
  await expect.poll(asked).toBe("1");
  await page.reload();
  await run(page);
  expect(await asked()).toBe("1");
});

// After a render that seems slow, Yew waits for a timer. This holds that timer until the address has changed.
async function editWhileRendersWait(editor) {
  const { now } = Date;
  const { setTimeout } = globalThis;
  let time = now();
  Date.now = () => (time += 20);
  globalThis.setTimeout = (resume) => addEventListener("hashchange", () => setTimeout(resume), { once: true });
  editor.netsplitSetText("# firs");
  await new Promise(requestAnimationFrame);
  Date.now = now;
  globalThis.setTimeout = setTimeout;
  editor.netsplitSetText("# first");
}

async function leaveAndReturn(page, open) {
  await open("#/glossary");
  await page.locator("[data-test=editor]").waitFor({ state: "detached" });
  await page.goBack();
}

for (const [way, leave] of [["a reload", (page) => page.reload()], ["a link", leaveAndReturn]]) {
  test(`keys that a slow page hasn't rendered survive ${way}`, async ({ page, open }) => {
    for (const task of [ECHO, "projects/counter"]) {
      await openTask(page, open, task);
      await page.locator("[data-test=editor]").evaluate(editWhileRendersWait);
      await leave(page, open);
      await waitForProgram(page, "# first");
    }
  });
}
