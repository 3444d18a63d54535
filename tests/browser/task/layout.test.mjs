// Tests the panes of the task page: what fits on a screen, resizing, maximising, the lesson and the options.

import { assertAccessible } from "../support/accessibility.mjs";
import { fromMenu, openTask, run, setProgram, showOptions, tasks } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { LAPTOP, PHONE, WHOLE, button, part } from "../support/session.mjs";

const code = (page) => part(page, "editor").locator(".cm-content");
const sizeOf = (page, selector, side) => page.locator(selector).boundingBox().then((box) => Math.round(box[side]));

// Returns how many lines of the editor take more than one row.
const wrappedLines = (page) =>
  code(page).evaluate((content) => {
    const rowHeight = parseFloat(getComputedStyle(content).lineHeight);
    return [...content.querySelectorAll(".cm-line")].filter((line) => line.offsetHeight > rowHeight * 1.5).length;
  });

for (const [width, height] of [[1366, 768], [1920, 1080]]) {
  test(`${width} px show 88 columns beside the lesson, and then with the cluster and the first result`, async ({ page, open }) => {
    await openTask(page, open, tasks[0]);
    await page.evaluate(() => document.fonts.ready);
    // Here Chromium rounds a column from 8.4 to 8 px, and hides the scroll bar of 15 px. Line numbers have three digits.
    const line = `${"#".repeat(Math.ceil((88 * 8.4 + 15) / 8))}\n`;
    await setProgram(page, `${line}${"# wraps ".repeat(30)}\n${line.repeat(120)}`);
    await expect.poll(() => wrappedLines(page)).toBe(1);
    await expect(page.locator(".lesson h1")).toBeInViewport(WHOLE);
    await fromMenu(page, "Reset code");
    const editor = await part(page, "editor").boundingBox();
    await run(page);
    for (const name of ["stage", "reason"]) await expect(part(page, name).first()).toBeInViewport(WHOLE);
    await expect(part(page, "lesson")).toBeVisible();
    await expect(page.locator(".lesson .prose > p").first()).toBeInViewport(WHOLE);
    expect(await part(page, "editor").boundingBox(), "the editor stays in place").toEqual(editor);
    await expect(page.locator("html")).toHaveJSProperty("scrollHeight", height);
  }, { viewport: { width, height } });
}

test("F2 leads to the place in the lesson that the learner left, and back to the cursor", async ({ page, open }) => {
  await openTask(page, open, tasks[0]);
  await assertAccessible(page);
  await setProgram(page, "");
  const lesson = page.locator(".lesson-column");
  await lesson.evaluate((column) => column.scrollTo(0, 300));
  await lesson.press("Control+Enter");
  await part(page, "stage").waitFor();
  await code(page).pressSequentially("# one");
  await page.keyboard.press("F2");
  await expect(lesson).toBeFocused();
  await expect(lesson).toHaveJSProperty("scrollTop", 300);
  await page.keyboard.press("F2");
  await expect(code(page)).toBeFocused();
  await page.keyboard.type(", two");
  await expect(code(page)).toHaveText("# one, two");
  await expect(part(page, "stage")).toBeVisible();
  await page.keyboard.press("F2");
  await page.locator(".lesson-pane").getByRole("button", { name: "Reference" }).press("Enter");
  await page.locator(".lesson-pane [data-test=api-reference]").getByRole("searchbox").waitFor();
  await assertAccessible(page);
}, LAPTOP);

test("panes keep the size that keys or the mouse gave them, within the window", async ({ page, open }) => {
  await openTask(page, open, tasks[0]);
  const sizes = () => Promise.all([sizeOf(page, ".workspace-run", "width"), sizeOf(page, ".workspace-results", "height")]);
  const [width, height] = await sizes();
  const [runEdge, resultsEdge] = ["Width of the run", "Height of the results"].map((name) => page.getByRole("separator", { name }));
  await runEdge.press("ArrowLeft");
  const handle = await resultsEdge.boundingBox();
  await resultsEdge.hover();
  await page.mouse.down();
  await page.mouse.move(handle.x + 50, handle.y + handle.height / 2 - 100);
  await page.mouse.up();
  await page.reload();
  await expect.poll(async () => (await sizes())[0]).toBe(width + 24);
  expect(Math.abs((await sizes())[1] - (height + 100))).toBeLessThanOrEqual(1);
  await runEdge.press("End");
  await expect(part(page, "run-button")).toBeInViewport(WHOLE);
  for (const edge of [runEdge, resultsEdge]) await edge.dblclick();
  await expect.poll(sizes).toEqual([width, height]);
}, LAPTOP);

test.always("the lesson's width and its hiding, as earlier versions stored them, apply on a wide screen", async ({ page, open }) => {
  await open("#/course");
  await page.evaluate(() => Object.assign(localStorage, { "netsplit:1:lesson-width": "408", "netsplit:1:lesson-hidden": "true" }));
  await openTask(page, open, tasks[0]);
  await expect(part(page, "lesson")).toBeHidden();
  await page.locator(".lesson-toggle").click();
  await expect.poll(() => sizeOf(page, ".workspace-lesson", "width")).toBe(408);
}, { viewport: { width: 1920, height: 1080 } });

test("a maximised editor stays so, until the learner asks for another pane or opens a task", async ({ page, open }) => {
  await openTask(page, open, tasks[0]);
  await fromMenu(page, "Maximise the editor");
  await run(page);
  await expect(part(page, "run-progress")).toContainText("did not pass");
  await expect.poll(() => sizeOf(page, ".editor-pane", "width")).toBe(1350);
  await assertAccessible(page);
  await button(page, "Hints").click();
  await part(page, "hint-button").waitFor();
  await fromMenu(page, "Maximise the results");
  await expect(part(page, "editor")).toBeHidden();
  await expect(button(page, "Show all panes")).toBeVisible();
  for (const task of [tasks[1], tasks[1], tasks[0]]) {
    await open("#/demos");
    await page.locator(".demo-groups").waitFor();
    await openTask(page, open, task);
    for (const name of ["lesson", "run-button"]) await expect(part(page, name)).toBeVisible();
  }
}, LAPTOP);

test("the docked lesson lends its room to a story, and stays away once the learner hides it", async ({ page, open }) => {
  await openTask(page, open, tasks[0]);
  await run(page);
  await button(page, "Explain").first().click();
  await expect(part(page, "lesson")).toBeHidden();
  await button(part(page, "focus-pane"), "Close").click();
  await button(page, "Hide the lesson").click();
  await page.reload();
  await run(page);
  await expect(part(page, "lesson")).toBeHidden();
  await button(page, "Lesson").click();
  await button(page, "Shrink").click();
  for (const name of ["lesson", "stage"]) await expect(part(page, name)).toBeVisible();
}, LAPTOP);

test("the options open by keyboard, count their changes, and stay open while the seed is invalid", async ({ page, open }) => {
  await openTask(page, open, "01-messages/call");
  const [options, seed] = [part(page, "options-button"), part(page, "seed-input")];
  await expect(seed).toBeHidden();
  await options.press("Enter");
  await seed.fill("x");
  await code(page).click({ position: { x: 5, y: 5 } });
  await expect(page.getByRole("alert")).toContainText("whole number");
  await assertAccessible(page);
  await seed.fill("7");
  await expect(seed, "the field stays while the learner corrects it").toBeVisible();
  await seed.press("Escape");
  await expect(seed).toBeHidden();
  await expect(options).toBeFocused();
  await expect(options).toHaveAccessibleName(/Options\s*1\s*changed/);
}, LAPTOP);

test("all controls of a run fit on a phone", async ({ page, open }) => {
  await open(`#/${tasks[0]}`);
  await button(page, "Code").click();
  await showOptions(page);
  for (const name of ["node-programs", "run-button", "seed-input", "new-seed"]) await expect(part(page, name)).toBeInViewport(WHOLE);
  await assertAccessible(page);
}, PHONE);

test("a wrapped line keeps its indentation", async ({ page, open }) => {
  await openTask(page, open, tasks[0]);
  await setProgram(page, `def f():\n    # ${"many words ".repeat(30)}\n`);
  const comment = page.locator("[data-test=editor] .cm-line span", { hasText: "many words" });
  await expect(async () => {
    const starts = await comment.evaluate((span) => [...span.getClientRects()].map((row) => row.left));
    expect(starts.length).toBeGreaterThan(1);
    expect(Math.min(...starts)).toBeGreaterThan(starts[0] - 3);
  }).toPass();
});
