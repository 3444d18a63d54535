// Tests the verdict's card, the show after a pass, and the list of steps.

import { assertAccessible } from "../support/accessibility.mjs";
import { openAsOnePage, openTask, program, run, setProgram, showColumn } from "../support/course.mjs";
import { workerDelays } from "../support/delays.mjs";
import { MOVING } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { WHOLE_HUNT } from "../support/hunts.mjs";
import { PHONE, SMALL_LAPTOP, WHOLE, button, clock, link, part, says } from "../support/session.mjs";
import { LONG_WAIT } from "../support/waits.mjs";
import { ECHO, storeRecords } from "../support/work.mjs";

const COMMIT = "07-consensus/commit-index";

async function runProgram({ page, open }, task, text) {
  await openAsOnePage(page, open, task);
  await setProgram(page, text);
  await run(page);
}

test("the story of a failure keeps the five nodes of its run", async ({ page, open }) => {
  await runProgram({ page, open }, COMMIT, `${program(COMMIT, "starter")}\n# Mine.\n`);
  await button(page, "Explain").click();
  await part(page, "story").waitFor();
  await expect(part(page, "shrink-status")).toContainText("5 nodes");
  await expect(page.locator(".arena [data-process^=n]"), "the story has the nodes that its message counts").toHaveCount(5);
}, SMALL_LAPTOP);

test("the verdict invites to a Run, and keeps its evidence while the learner edits", async ({ page, open }) => {
  await openAsOnePage(page, open, COMMIT);
  await says(page, "verdict-label", "Press Run to test your program");
  await run(page);
  await setProgram(page, "# Mending.\n");
  await says(page, "all-results", "Press Run to test your changes");
  await says(page, "verdict-sentence", "n1 committed index 5");
  await assertAccessible(page);
}, SMALL_LAPTOP);

test("a half-done program sees what it has mended", async ({ page, open }) => {
  await openAsOnePage(page, open, COMMIT);
  await run(page);
  await says(page, "all-results", "1 of 6 passed");
  await setProgram(page, `${program(COMMIT, "solution")}\n\ndef learn_commit(leader_commit, match):\n    pass\n`);
  await run(page);
  await says(page, "all-results", "2 of 6 passed");
  await expect(page.locator(".verdict-dots > .is-pass")).toHaveCount(2);
  await says(page, "verdict", "The checks needs-majority and raft-safety pass now.");
}, SMALL_LAPTOP);

test("a hunt speaks in the verdict only when it has a result", async ({ page, open }) => {
  await runProgram({ page, open }, COMMIT, program(COMMIT, "solution"));
  await says(page, "verdict-sentence", "Your leader has committed");
  await expect(part(page, "hunt")).toContainText("A hunt is now trying more runs");
  await expect(part(page, "verdict")).not.toContainText("hunt");
  await part(page, "verdict").filter({ hasText: /found no failure in [\d,]+ more runs/ }).waitFor(LONG_WAIT);
}, { ...SMALL_LAPTOP, ...WHOLE_HUNT });

test("without a sentence of its own, a pass counts what the program has come through", async ({ page, open }) => {
  const task = "18-orchestration/sidecar-proxy";
  await runProgram({ page, open }, task, program(task, "solution").replace("enumerate(shuffled)", "enumerate(shuffled[::-1])"));
  await says(page, "verdict-sentence", /^Your program has passed every check, in a run with \d+ requests/);
  await expect(link(part(page, "verdict"), "Next task")).toBeVisible();
}, SMALL_LAPTOP);

test("a failed check stands before the exception that follows it", async ({ page, open }) => {
  const task = "16-indexes/hash-index";
  await runProgram({ page, open }, task, program(task, "solution").replace("len(line.encode())", "len(line)"));
  await says(page, "verdict-sentence", /read \d+ bytes/);
  await says(page, "second-failure", /Error in line \d+\. .*JSONDecodeError/);
  await expect(page.locator(".verdict-buttons > *")).toHaveText(["Give me a nudge", "Explain", "Debug this step", "Copy as text"]);
}, SMALL_LAPTOP);

test("a missing await comes before the limit that it causes", async ({ page, open }) => {
  const task = "06-elections/leader-heartbeats";
  await runProgram({ page, open }, task, program(task, "solution").replace("await sleep", "sleep"));
  await says(page, "verdict", "was called without await");
}, SMALL_LAPTOP);

test("a pass plays to its moment", async ({ page, open }) => {
  await runProgram({ page, open }, COMMIT, program(COMMIT, "solution"));
  await expect(part(page, "cluster")).toHaveAttribute("data-playing", "true");
  await says(page, "verdict-sentence", /Your leader has committed 4 entries.*only 2 of 5 nodes/);
  await says(page, "caption", "Now try to break it");
  await expect(part(page, "cluster")).toHaveAttribute("data-playing", "false");
  await assertAccessible(page);
}, { ...SMALL_LAPTOP, ...MOVING });

test("with reduced motion, a pass is the still of the lesson's figure", async ({ page, open }) => {
  await runProgram({ page, open }, "10-caches/lru-cache", program("10-caches/lru-cache", "solution"));
  await says(page, "verdict-sentence", "milk has replaced rice");
  await expect(part(page, "cluster")).toHaveAttribute("data-playing", "false");
}, { ...SMALL_LAPTOP, reducedMotion: "reduce" });

test("the sentence of a pass shows its names as code", async ({ page, open }) => {
  await runProgram({ page, open }, ECHO, program(ECHO, "solution"));
  await expect(part(page, "verdict-sentence").locator("code")).toHaveText(["msg_id", "in_reply_to"]);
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
  await openAsOnePage(page, open, COMMIT);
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
  await expect(part(page, "arena")).toBeInViewport(WHOLE);
}, PHONE);

test("the header leads to the neighbours, and lists the path with the passed steps", async ({ page, open }) => {
  await open("#/glossary");
  await storeRecords(page, { [`progress:${ECHO}`]: { seeds: 3, tried: true } });
  await openTask(page, open, "01-messages/init?road=short");
  await expect(link(page, /^Previous: /)).toHaveAttribute("href", `#/${ECHO}?road=short`);
  await part(page, "steps-button").press("Enter");
  const list = part(page, "step-list");
  await expect(list.locator("a:has([data-standing=passed])")).toHaveAttribute("href", `#/${ECHO}?road=short`);
  await expect(list.locator("[aria-current]")).toHaveAttribute("href", "#/01-messages/init?road=short");
  await assertAccessible(page);
  await list.locator(`a[href="#/${COMMIT}?road=short"]`).click();
  await says(page, "steps-button", "24 of 33");
  await expect(list).toHaveCount(0);
}, SMALL_LAPTOP);
