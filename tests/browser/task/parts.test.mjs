// Tests a guided task: its parts, their questions and their goals.

import { assertAccessible } from "../support/accessibility.mjs";
import { openDebugger, openTask, program, run, setProgram, showReading, waitUntilIdle } from "../support/course.mjs";
import { holdDownloads, workerDelays } from "../support/delays.mjs";
import { expect, test } from "../support/harness.mjs";
import { CLIPBOARD, PHONE, SMALL_LAPTOP, WHOLE, button, clock, keys, part, says, settled } from "../support/session.mjs";
import { ECHO, openAssignment, saveBackup, storeRecords } from "../support/work.mjs";

const COMMIT = "07-consensus/commit-index";
const WAITS = "The run waits here for your answer.";

// The program that a learner is likely to have when this part is done.
const attempt = (task, number) => program(task, `attempts/${number}`);
const label = (page) => part(page, "verdict-label");
const ticks = (page) => page.locator(".part-row .is-done");
const origin = (page) => page.locator(".run-origin");
const expectPart = (page, number) => expect(part(page, "lesson")).toHaveAttribute("data-part", String(number));
const turnTo = (page, number) => page.locator(".part-row button").nth(number - 1).click();
const guess = (page) => page.locator(".part-choice:visible").first().click();

async function runText(page, text) {
  await setProgram(page, text);
  await run(page);
}

async function reachQuestion({ page, open }, task = ECHO) {
  await openTask(page, open, task);
  await runText(page, attempt(task, 1));
  await part(page, "next-part").click();
  await says(page, "caption", WAITS);
}

test.always("a right program passes at once and ticks every part, and the task then opens as one page", async ({ page, open }) => {
  await openTask(page, open, ECHO);
  await runText(page, program(ECHO, "solution"));
  await expect(part(page, "solved")).toBeVisible();
  await expect(ticks(page)).toHaveCount(3);
  await expectPart(page, 1);
  await page.reload();
  await says(page, "lesson", "They never stop");
  await expect(part(page, "parts-switch")).toHaveText("Read in parts");
}, SMALL_LAPTOP);

test("the likely programs go from trap to trap, and no box moves on the way", async ({ page, open }) => {
  await openTask(page, open, COMMIT);
  const boxes = () => Promise.all([".task-side", "[data-test=run-view]", ".editor-pane"].map((box) => page.locator(box).boundingBox()));
  await says(page, "caption", WAITS);
  const opened = await boxes();
  for (let number = 1; number <= 5; number += 1) {
    await says(page, "caption", WAITS);
    await expect(origin(page)).toHaveText(number === 1 ? "Our first try" : "Your code");
    await expect(page.locator(".cm-function-tag")).toHaveText(number < 3 ? ["our version runs until part 3"] : []);
    const pause = await clock(page);
    await guess(page);
    await expect.poll(() => clock(page), "the answer plays the run on").toBeGreaterThan(pause);
    if (number > 1) await expect(label(page)).toHaveText(`Part ${number} is still open.`);
    await runText(page, attempt(COMMIT, number));
    await expect(ticks(page)).toHaveCount(number);
    await expect(part(page, "stand-in")).toHaveText(number < 3 ? ["Our learn_commit stood in for yours."] : []);
    await expect(part(page, "solved")).toHaveCount(number < 5 ? 0 : 1);
    await expectPart(page, number);
    expect(await boxes(), `part ${number}`).toEqual(opened);
    if (number < 5) await part(page, "next-part").click();
  }
}, SMALL_LAPTOP);

test("nothing gives the answer away while a question waits, not even another Run", async ({ page, open }) => {
  await reachQuestion({ page, open });
  await expect(page.locator(".part > h2")).toBeFocused();
  await expect(label(page)).toHaveText("Part 1 is done.");
  const pause = await clock(page);
  await run(page);
  await says(page, "verdict-sentence", "Answer its question or skip it");
  await keys(page, "End", "ArrowRight", "1", "c");
  expect(await clock(page), "the run ends at its pause").toBe(pause);
  await expect(page.locator(".run-title")).toHaveText("Your code");
  const telling = page.locator(".scrubber .tone-failure, [data-test=nudge], [data-test=rule], [data-test=debug-button]").or(button(page, "Timeline"));
  await expect(telling.or(part(page, "evidence")).or(part(page, "unjudged"))).toHaveCount(0);
  await assertAccessible(page);
  await button(page, "Skip the question").press("Enter");
  await expect(part(page, "answer")).toBeFocused();
  await says(page, "verdict-sentence", "in_reply_to null");
  await expect(telling).toHaveCount(5);
  await assertAccessible(page);
}, { ...SMALL_LAPTOP, colorScheme: "dark" });

test("the nudges of a part are its mistake, the fix, its rule, and then all the steps", async ({ page, open }) => {
  await reachQuestion({ page, open });
  await guess(page);
  await expect(part(page, "rule").locator(".prose")).toBeHidden();
  for (const text of ["Your response has no in_reply_to", "The fix: Copy", "has the request's msg_id as its in_reply_to", "Turn text into a dict"]) {
    await part(page, "nudge").click();
    await says(page, "nudge-text", text);
  }
  await showReading(page, "Hints");
  await expect(part(page, "hint")).toHaveCount(2);
  await button(page, "Copy as text").click();
  await says(page, "failure-text", "as its `in_reply_to`");
  await expect(part(page, "failure-text"), "the next part's rule").not.toContainText("ignore all others");
}, SMALL_LAPTOP);

test("a program that fails in another way gets our first try, and its own evidence", async ({ page, open }) => {
  await openTask(page, open, ECHO);
  await runText(page, attempt(ECHO, 1).replace('"type": "echo_ok"', '"type": "echo_ok", "in_reply_to": 1'));
  await part(page, "next-part").click();
  await expect(origin(page)).toHaveText("Our first try");
  await guess(page);
  await says(page, "verdict-sentence", "The picture shows our first try.");
  await expect(part(page, "debug-button"), "it would show our solution").toHaveCount(0);
  await expect(page.locator(".verdict-buttons > *")).toHaveText(["Show your run"]);
  await button(page, "Show your run").click();
  await expect(origin(page)).toHaveText("Your code");
  await says(page, "verdict-sentence", "with in_reply_to 1 (expected");
  await expect(part(page, "nudge")).toBeVisible();
}, SMALL_LAPTOP);

test("an edit that breaks an earlier part names that part, and turns no page", async ({ page, open }) => {
  await reachQuestion({ page, open });
  await runText(page, attempt(ECHO, 1).replace("echo_ok", "okay"));
  await expect(label(page)).toHaveText("Part 1 fails now.");
  await expect(ticks(page)).toHaveCount(0);
  await expectPart(page, 2);
  await button(page, "Back to part 1").click();
  await expectPart(page, 1);
  await expect(part(page, "nudge")).toBeVisible();
}, SMALL_LAPTOP);

test("a part's run has a story with a link, a debugger and a page of its own", async ({ page, open, context }) => {
  await reachQuestion({ page, open });
  await guess(page);
  await openDebugger(page);
  await expect(page.locator(".debugger-body")).toContainText("message");
  await keys(page, "y");
  await says(page, "session-status", "Link copied");
  const runLink = await page.evaluate(() => navigator.clipboard.readText());
  await button(part(page, "verdict"), "Explain").click();
  const storyLink = await part(page, "story-link").locator("code").textContent();
  const reason = await part(page, "story-reason").textContent();
  const other = await context.newPage();
  await other.goto(storyLink);
  await expect(part(other, "story-reason")).toHaveText(reason);
  await other.goto(runLink);
  await settled(other);
  await expect(other.locator("main")).toContainText("c1 sends two requests without waiting");
}, { ...SMALL_LAPTOP, ...CLIPBOARD });

test("Back brings the ticks back, and a reload keeps the open part and its answer", async ({ page, open }) => {
  await reachQuestion({ page, open });
  await open("#/glossary");
  await expect(part(page, "verdict")).toHaveCount(0);
  await page.goBack();
  await says(page, "caption", WAITS);
  await expect(ticks(page)).toHaveCount(1);
  await guess(page);
  await page.reload();
  await expectPart(page, 2);
  await says(page, "answer", "You said: The one for card 17");
  await expect(origin(page)).toHaveText("Our first try");
  await part(page, "parts-switch").click();
  await page.reload();
  await says(page, "lesson", "They never stop");
}, SMALL_LAPTOP);

test("an old draft finds its part with one Run, and its parts count for no progress", async ({ page, open }) => {
  await open("#/");
  await storeRecords(page, { [`draft:${ECHO}`]: { text: attempt(ECHO, 2) }, [`progress:${ECHO}`]: { seeds: 0, tried: true } });
  await openTask(page, open, ECHO);
  await run(page);
  await expect(label(page)).toHaveText("Parts 1 and 2 are done.");
  await part(page, "next-part").click();
  await expectPart(page, 3);
  const { version, tasks } = await saveBackup(page);
  expect([version, Object.keys(tasks[ECHO]), tasks[ECHO].progress]).toEqual([1, ["program", "progress"], { seeds: 0, tried: true }]);
}, SMALL_LAPTOP);

test("an assignment and an embed have the one page with its rules, and no goals", async ({ page, open }) => {
  async function expectOnePage(route) {
    await page.goto("about:blank");
    await openTask(page, open, route);
    await says(page, "lesson", "ignore all others");
    await expect(part(page, "parts-switch")).toHaveCount(0);
    await runText(page, attempt(ECHO, 1));
    await expect(label(page)).toHaveText("Failed.");
  }
  await expectOnePage(`${ECHO}?view=embed`);
  await page.goto("about:blank");
  await openAssignment(page, open);
  await expectOnePage(ECHO);
}, SMALL_LAPTOP);

test("on a phone, the question and its answer stand under the run", async ({ page, open }) => {
  await open(`#/${COMMIT}`);
  await button(page, "Look at the run").tap();
  const dock = part(page, "part-dock");
  for (const shown of [part(page, "arena"), dock]) await expect(shown).toBeInViewport(WHOLE);
  await button(dock, "It is overwritten").tap();
  await expect(part(dock, "answer")).toContainText("You were right.");
  await assertAccessible(page);
  await button(dock, "Read on").tap();
  await expect(part(page, "lesson")).toContainText("How many copies");
  await expect(part(page, "verdict")).toBeInViewport(WHOLE);
}, PHONE);

test("an answer that comes before the simulator plays when the run arrives", async ({ page, open }) => {
  const release = await holdDownloads(page, /netsplit-worker.*\.wasm/);
  await open(`#/${COMMIT}`);
  await expect(page.locator(".run-at-rest > .drawing"), "the paused picture is stored").toBeVisible();
  await guess(page);
  release();
  await expect.poll(() => clock(page)).toBeGreaterThan(75);
}, SMALL_LAPTOP);

test("a learner who turns the page during a Run gets the question of the new part", async ({ page, open }) => {
  const delays = await workerDelays(page);
  await openTask(page, open, ECHO);
  await setProgram(page, attempt(ECHO, 1));
  await delays.holdAll();
  await part(page, "run-button").click();
  await turnTo(page, 2);
  await delays.release();
  await waitUntilIdle(page);
  await says(page, "caption", WAITS);
  await expect(origin(page)).toHaveText("Your code");
  await expect(label(page)).toHaveText("Part 1 is done.");
}, SMALL_LAPTOP);

test("the prerendered one page becomes the first part, unless its reader has scrolled", async ({ context, site }) => {
  for (const [top, offer] of [[0, "Read as one page"], [300, "Read in parts"]]) {
    const page = await context.newPage();
    const release = await holdDownloads(page, /\.wasm/);
    await page.goto(`${site.url}${ECHO}/`, { waitUntil: "domcontentloaded" });
    await expect(page.locator("#still .lesson")).toContainText("They never stop");
    await page.locator("#still .lesson-column").evaluate((column, top) => column.scrollTo(0, top), top);
    release();
    await expect(page.locator("#still")).toHaveCount(0);
    await expect(part(page, "parts-switch")).toHaveText(offer);
    await expect(page.locator(".lesson-column")).toHaveJSProperty("scrollTop", top);
    await page.close();
  }
}, { ...SMALL_LAPTOP, stills: true });
