// Tests the editor's help in the page: completion, descriptions, definitions, marks while typing, formatting and the reference.

import { assertAccessible } from "../support/accessibility.mjs";
import { openTask, setProgram } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { ARTICLE, frameOf, iframe } from "../support/host.mjs";
import { WITH_COPY, waitUntilSaved } from "../support/offline.mjs";
import { SANDBOX, button, openSession, part } from "../support/session.mjs";

const TASK = "16-indexes/btree-insert";
const SCREEN = { viewport: { width: 1366, height: 768 } };
const EDITOR = "[data-test=editor]";

const inEditor = (page, selector) => page.locator(EDITOR).locator(selector);
const lines = (page) => inEditor(page, ".cm-line");
const marks = (page) => inEditor(page, ".cm-lintRange");
const message = (page) => inEditor(page, ".cm-corner [role=status]");

// Leaves the cursor at the end of `text`.
async function write(page, text) {
  await setProgram(page, text);
  await inEditor(page, ".cm-content").press("Control+End");
}

async function start(page, open, text) {
  await openTask(page, open, TASK);
  await write(page, text);
}

// A click needs no wait, but CodeMirror ignores Enter and Tab just after the list has opened.
const accept = (page) => inEditor(page, "[role=option][aria-selected=true]").click();

// An element that a parent clips still counts as visible, so this asks what is on top at its centre.
const isOnTop = (locator) =>
  locator.evaluate((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return element.contains(element.getRootNode().elementFromPoint(x + width / 2, y + height / 2));
  });

for (const colorScheme of ["light", "dark"]) {
  test(`a given function is completed and described, with its signature (${colorScheme})`, async ({ page, open }) => {
    await start(page, open, "\n\n\npage = ");
    await page.keyboard.type("read_p");
    const description = inEditor(page, ".cm-completionInfo");
    await expect(description).toContainText("A copy of a page");
    await expect.poll(() => isOnTop(description)).toBe(true);
    await assertAccessible(page, EDITOR);
    await accept(page);
    await page.keyboard.type("(");
    await expect(inEditor(page, ".cm-signature mark")).toHaveText("number: int");
    await assertAccessible(page, EDITOR);
    await page.keyboard.press("Escape");
    await expect(inEditor(page, ".cm-signature")).toHaveCount(0);
    await page.keyboard.press("Tab");
    await expect(inEditor(page, ".cm-content")).not.toBeFocused();
    await expect(lines(page).last()).toHaveText("page = read_page()");
  }, { ...SCREEN, colorScheme });
}

test("a name is described by pointer and key, and leads to its given file and back", async ({ page, open }) => {
  await start(page, open, "change_page");
  const name = { position: { x: 30, y: 10 } };
  await lines(page).hover(name);
  await expect(inEditor(page, ".cm-tooltip-hover")).toContainText("Given in pages.py");
  await page.mouse.move(0, 0);
  await expect(inEditor(page, ".cm-tooltip-hover")).toHaveCount(0);
  await page.keyboard.press("F1");
  await expect(inEditor(page, ".cm-tooltip-hover")).toContainText("def change_page(number: int, page: dict) -> None");
  const given = page.locator("[data-test=given-code]");
  for (const go of [() => page.keyboard.press("F12"), () => lines(page).click({ ...name, modifiers: ["Control"] })]) {
    await go();
    await expect(given.locator(".cm-activeLine")).toContainText("def change_page");
    await expect(given.locator(".cm-content")).toBeFocused();
    await page.keyboard.press("Shift+F12");
    await expect(inEditor(page, ".cm-content")).toBeFocused();
  }
}, SCREEN);

test("Ruff loads at the first key, and the line that is being typed gets its mark last", async ({ page, open }) => {
  const requests = [];
  page.on("request", (request) => /ruff/.test(request.url()) && requests.push(request.url()));
  await page.clock.install();
  await start(page, open, "a = raed_page(1)\nb = ");
  expect(requests).toEqual([]);
  await page.keyboard.type("1");
  await expect(marks(page)).toHaveText(["raed_page"]);
  await page.clock.pauseAt(Date.now() + 3_600_000);
  await page.keyboard.press("Control+a");
  await page.keyboard.insertText("a = xxx\nb = zzz + 1");
  await page.clock.runFor(500);
  await expect(marks(page)).toHaveText(["xxx"]);
  await page.clock.resume();
  await expect(marks(page)).toHaveText(["xxx", "zzz"]);
  await write(page, "a = raed_page(1)\n");
  await marks(page).filter({ hasText: "raed_page" }).hover();
  await assertAccessible(page, EDITOR);
  await inEditor(page, ".cm-diagnosticAction").click();
  await expect(lines(page).first()).toHaveText("a = read_page(1)");
  await expect(marks(page)).toHaveCount(0);
}, SCREEN);

test("formatting is one undo step, names a syntax error, and works offline once it has loaded", async ({ page, open, site }) => {
  await start(page, open, "x=[1,\n  2]");
  await waitUntilSaved(page);
  expect(await page.evaluate(() => caches.match("generated/ruff.bin").then(Boolean))).toBe(false);
  await page.keyboard.press("Shift+Alt+F");
  await expect(lines(page)).toHaveText(["x = [1, 2]", ""]);
  await page.keyboard.press("Control+z");
  await expect(lines(page)).toHaveText(["x=[1,", "  2]"]);
  for (const file of ["generated/ruff.bin", "generated/ruff.js", "netsplit-worker_bg.wasm", "generated/packs/search.pack"]) await waitUntilSaved(page, file);
  await site.close();
  await page.reload();
  await write(page, "x = 1\nif x\n    pass");
  await inEditor(page, ".cm-corner").getByRole("button", { name: "Format" }).click();
  await expect(message(page)).toHaveText("Fix line 2 first. This line needs a colon (:) at its end.");
}, { ...SCREEN, ...WITH_COPY });

test("without Ruff, syntax errors are still marked, and formatting can be tried again", async ({ page, open, expectProblem }) => {
  expectProblem(/ruff\.bin/);
  await page.route(/ruff\.bin/, (route) => route.abort());
  await start(page, open, "if True\n    x=");
  await page.keyboard.type("1");
  await expect(marks(page)).toHaveText(["True"]);
  await write(page, "x=1");
  await page.keyboard.press("Shift+Alt+F");
  await expect(message(page)).toContainText("Couldn't load the formatter");
  await page.unroute(/ruff\.bin/);
  await page.keyboard.press("Shift+Alt+F");
  await expect(lines(page).first()).toHaveText("x = 1");
}, SCREEN);

test("a sandboxed embed loads Ruff only to format", async ({ page, site, openArticle }) => {
  await openArticle(iframe(site, `#/${TASK}?view=embed`, 'sandbox="allow-scripts"'));
  const frame = await frameOf(page.locator("iframe"));
  await button(frame, "Code").click();
  await write(frame, "x=");
  await page.keyboard.type("1 +");
  await marks(frame).waitFor();
  expect(site.requests.filter((path) => path.includes("ruff"))).toEqual([]);
  await page.keyboard.type("2");
  await page.keyboard.press("Shift+Alt+F");
  await expect(lines(frame).first()).toHaveText("x = 1 + 2");
}, ARTICLE);

test("the sandbox's editor imports what it completes, and has the reference", async ({ page, open }) => {
  await openSession({ page, open }, SANDBOX);
  await button(page, "Edit the code").click();
  await write(page, "from sim import node\n");
  await page.keyboard.type("ever");
  await accept(page);
  await page.keyboard.type("100");
  await expect(lines(page)).toHaveText(["from sim import node, every", "every(100, handler)"]);
  await page.keyboard.press("End");
  await page.keyboard.type("\npass");
  await expect(inEditor(page, "[role=option][aria-selected=true]")).toHaveText("pass");
  await page.keyboard.press("Enter");
  await expect(lines(page)).toHaveCount(4);
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("F12");
  const entries = inEditor(page, ".reference dt");
  await expect(entries.first()).toHaveText("every(ms, handler)");
  await page.keyboard.type("survive crash");
  await expect(entries.first()).toContainText("disk");
  await assertAccessible(page, EDITOR);
  await page.keyboard.type(" zebra");
  await expect(inEditor(page, ".reference-list")).toContainText("Nothing in sim matches");
  await page.keyboard.press("Escape");
  await expect(inEditor(page, ".reference")).toHaveCount(0);
  await expect(inEditor(page, ".cm-content")).toBeFocused();
}, SCREEN);

test("the comparison marks the changed lines, in two columns or on a phone in one", async ({ page, open }) => {
  const placeholders = ['return page, "", {}', "change_page(path[-1], page)"];
  await openTask(page, open, TASK);
  await button(page, "Hints").click();
  await part(page, "solution-button").click();
  await part(page, "solution-yes").click();
  const inDiff = (selector) => part(page, "solution-diff").locator(selector);
  await expect(inDiff(".cm-merge-a .cm-changedLine")).toHaveText(placeholders);
  await expect(inDiff(".cm-merge-b .cm-changedLine").first()).toHaveText('keys = page["keys"]');
  await assertAccessible(page, "[data-test=solution-diff]");
  await page.setViewportSize({ width: 390, height: 780 });
  await expect(inDiff(".cm-editor")).toHaveCount(1);
  await expect(inDiff(".cm-deletedChunk .cm-deletedLine")).toHaveText(placeholders);
  await assertAccessible(page, "[data-test=solution-diff]");
}, { ...SCREEN, colorScheme: "dark" });

test("without the editor's script, the reference says so and the solution is plain code", async ({ page, open, expectProblem }) => {
  expectProblem(/editor\.js/);
  await page.route(/editor\.js/, (route) => route.abort());
  await open(`#/${TASK}`);
  await button(page, "Reference").click();
  await expect(part(page, "api-reference")).toContainText("Couldn't load the reference");
  await button(page, "Hints").click();
  await part(page, "solution-button").click();
  await part(page, "solution-yes").click();
  await expect(part(page, "solution-diff").locator("pre")).toContainText("def split");
}, SCREEN);
