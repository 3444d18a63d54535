// Tests the verdict's line, the show after a pass, and the list of steps.

import { assertAccessible } from "../support/accessibility.mjs";
import { mistakes, openTask, program, run, setProgram, showColumn } from "../support/course.mjs";
import { workerDelays } from "../support/delays.mjs";
import { MOVING } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { PHONE, SMALL_LAPTOP, WHOLE, button, clock, link, part, says } from "../support/session.mjs";
import { ECHO, storeRecords } from "../support/work.mjs";

const COMMIT = "07-consensus/commit-index";

async function runProgram({ page, open }, task, text) {
  await openTask(page, open, task);
  await setProgram(page, text);
  await run(page);
}

test("the story of a failure keeps the five nodes of its run", async ({ page, open }) => {
  await runProgram({ page, open }, COMMIT, `${program(COMMIT, "starter")}\n# Mine.\n`);
  await button(page, "Explain").click();
  await part(page, "story").waitFor();
  await says(page, "verdict-label", "Failed in a shorter run too");
  await expect(page.locator(".stage [data-process^=n]"), "the story has the nodes that its message counts").toHaveCount(5);
}, SMALL_LAPTOP);

test("the verdict holds the goal, and then a recognised mistake, whichever columns are open", async ({ page, open }) => {
  const task = "14-logs/write-ahead-log";
  await openTask(page, open, task);
  await says(page, "verdict", /Your goal: You give a key-value store a write-ahead log/);
  const before = await part(page, "verdict").boundingBox();
  const { text, explanation } = mistakes(task).find((mistake) => mistake.explanation.includes("changes `data` before"));
  await setProgram(page, text);
  await run(page);
  await showColumn(page, "lesson");
  await button(page, "Hints").click();
  await says(page, "verdict-sentence", explanation.replaceAll("`", "").slice(0, 60));
  expect(await part(page, "verdict").boundingBox()).toEqual(before);
  await setProgram(page, `${text}# Mending.\n`);
  await says(page, "verdict", /known mistake.*Press Run to test your changes/);
  await assertAccessible(page);
}, SMALL_LAPTOP);

test("a missing await comes before the limit that it causes", async ({ page, open }) => {
  const task = "06-elections/leader-heartbeats";
  await runProgram({ page, open }, task, program(task, "solution").replace("await sleep", "sleep"));
  await says(page, "verdict", "was called without await");
}, SMALL_LAPTOP);

test("a pass plays to its moment", async ({ page, open }) => {
  await runProgram({ page, open }, COMMIT, program(COMMIT, "solution"));
  await expect(part(page, "cluster")).toHaveAttribute("data-playing", "true");
  await says(page, "caption", /Your leader has committed 4 entries.*only 2 of 5 nodes/);
  await expect(part(page, "cluster")).toHaveAttribute("data-playing", "false");
  await assertAccessible(page);
}, { ...SMALL_LAPTOP, ...MOVING });

test("with reduced motion, a pass is the still of the lesson's figure", async ({ page, open }) => {
  await runProgram({ page, open }, "10-caches/lru-cache", program("10-caches/lru-cache", "solution"));
  await says(page, "caption", "milk has replaced rice");
  await expect(part(page, "cluster")).toHaveAttribute("data-playing", "false");
}, { ...SMALL_LAPTOP, reducedMotion: "reduce" });

test("the sentence of a pass shows its names as code", async ({ page, open }) => {
  await runProgram({ page, open }, ECHO, program(ECHO, "solution"));
  await expect(part(page, "caption").locator("code")).toHaveText(["msg_id", "in_reply_to"]);
});

test("on a phone, the tooltip of an error in the first line stays below the editor's tabs", async ({ page, open }) => {
  await open(`#/${ECHO}`);
  await setProgram(page, "def broken(:\n");
  await run(page);
  await showColumn(page, "code");
  await page.locator(".cm-content").press("Control+End");
  await page.keyboard.press("F8");
  const [tooltip, editor] = [page.locator(".cm-tooltip-hover"), await page.locator(".cm-editor").boundingBox()];
  await expect(tooltip).toBeInViewport();
  expect((await tooltip.boundingBox()).y).toBeGreaterThanOrEqual(editor.y);
}, PHONE);

test("a pass that arrives late leaves a typist their editor", async ({ page, open }) => {
  const workers = await workerDelays(page);
  await openTask(page, open, ECHO);
  await setProgram(page, program(ECHO, "solution"));
  await workers.holdAll();
  const code = part(page, "editor").locator(".cm-content");
  await code.press("Control+Enter");
  await code.press("End");
  await workers.release();
  await part(page, "solved").waitFor();
  await expect(code).toBeFocused();
}, SMALL_LAPTOP);

test("on a phone, a step of a story has one short sentence until a tap plays it", async ({ page, open }) => {
  await open(`#/${COMMIT}`);
  await setProgram(page, `${program(COMMIT, "starter")}\n# Mine.\n`);
  await run(page);
  await button(page, "Explain").tap();
  await part(page, "story").waitFor();
  const steps = page.locator(".story > li:not(.is-suspect) > .story-step");
  const index = await steps.evaluateAll((all) => all.findIndex((step) => !step.ariaCurrent && /receives execute /.test(step.textContent)));
  await expect(steps.nth(index)).not.toContainText("(");
  await steps.nth(index).tap();
  await expect(steps.nth(index)).toContainText("execute(");
  await expect.poll(() => clock(page)).toBe(parseInt(await steps.nth(index).innerText(), 10));
  await expect(part(page, "stage")).toBeInViewport(WHOLE);
}, PHONE);

test("the header leads to the neighbours, and lists the path with the passed steps", async ({ page, open }) => {
  await open("#/glossary");
  await storeRecords(page, { "follows-path": true, [`progress:${ECHO}`]: { seeds: 3, tried: true } });
  await openTask(page, open, "01-messages/init");
  await expect(link(page, /^Previous: /)).toHaveAttribute("href", `#/${ECHO}`);
  await part(page, "steps-button").press("Enter");
  const list = part(page, "step-list");
  await expect(list.locator("a:has([data-standing=passed])")).toHaveAttribute("href", `#/${ECHO}`);
  await expect(list.locator("[aria-current]")).toHaveAttribute("href", "#/01-messages/init");
  await assertAccessible(page);
  await list.locator(`a[href="#/${COMMIT}"]`).click();
  await says(page, "steps-button", "24 of 33");
  await expect(list).toHaveCount(0);
}, SMALL_LAPTOP);
