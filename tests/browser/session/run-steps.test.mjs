// Tests that the run of a task explains itself: its steps, its marks, and what it says about a viewer's faults.

import { assertAccessible } from "../support/accessibility.mjs";
import { workerDelays } from "../support/delays.mjs";
import { openAsOnePage, openTask, run } from "../support/course.mjs";
import { labelProblems, runPicture } from "../support/drawing.mjs";
import { FRAME_MS, MOVING, advance, takeOverFrames } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { SMALL_LAPTOP, button, clock, keys, link, node, openSession, part, playStep, says, seek, settled } from "../support/session.mjs";

const COLUMN = { viewport: { width: 680, height: 600 } };
const embed = (task, programs = "solution") => `#/${task}?program=${programs}&view=embed`;

test.always("a run opens with a later moment, stops at the lesson's figure, states its idea, and ends with what held", async ({ page, open }) => {
  await openSession({ page, open }, embed("18-orchestration/resource-quotas"));
  await expect(part(page, "preview")).toBeVisible();
  await playStep(page);
  await says(page, "arena", "scheduler");
  await expect(part(page, "preview")).toHaveCount(0);
  await expect(part(page, "step-result").locator("mark")).toHaveText(["ads", "video", "search"]);
  await expect(runPicture(page).locator(".d-named")).toHaveCount(3);
  expect(await labelProblems(page, runPicture(page))).toEqual([]);
  await assertAccessible(page);
  await playStep(page);
  await expect(part(page, "step-result")).toHaveText(/^The idea: .*quota/);
  await playStep(page);
  await says(page, "step-result", "The run is over.");
}, COLUMN);

test("a solution leads to a program that fails beside it, and Back returns", async ({ page, open }) => {
  await openSession({ page, open }, "#/01-messages/validate?program=solution");
  while (!(await link(page, "Watch it beside").count())) await playStep(page).then(() => settled(page));
  await link(page, "Watch it beside a program that fails").click();
  await expect(part(page, "side")).toHaveCount(2);
  await page.goBack();
  await expect(part(page, "side")).toHaveCount(0);
});

test("the run of a mistake says that it has a bug, and ends where it goes wrong", async ({ page, open }) => {
  await openSession({ page, open }, embed("06-elections/fencing-token", "mistake-token-not-compared"));
  await expect(page.locator("h1")).toContainText("Program with a bug");
  await playStep(page);
  await says(page, "step-result", "It goes wrong here.");
}, COLUMN);

test("a run without a figure opens after its fault, with one plain sentence", async ({ page, open }) => {
  await openSession({ page, open }, embed("18-orchestration/node-failure"));
  await expect(page.locator(".guide-text")).toHaveText("A machine crashes.");
  await expect(page.locator(".arena [data-status=crashed]")).toHaveCount(1);
}, COLUMN);

test("an embedded pair has its author's headings or plain ones, and most of the height", async ({ page, open }) => {
  const titles = page.locator(".side-title");
  await openSession({ page, open }, embed("06-elections/fencing-token", "solution&beside=mistake-token-not-compared"));
  await expect(titles).toHaveText(["Correct program", "Program with a bug"]);
  await expect(part(page, "session")).not.toContainText(/mistake|solution|check/i, { useInnerText: true });
  await openSession({ page, open }, "#/demo/reliable-broadcast?view=embed&step=4");
  await playStep(page);
  await expect(titles.first()).toHaveText("With a ready step");
  expect((await page.locator(".cluster-frame").boundingBox()).height).toBeGreaterThan(0.55 * COLUMN.viewport.height);
}, COLUMN);

test("a step of a long and idle run takes at most 15 seconds", async ({ page, open, context }) => {
  await context.addInitScript(takeOverFrames);
  await openSession({ page, open }, embed("05-counters/seq-kv-counter"));
  await part(page, "proceed").click();
  await settled(page);
  const result = page.locator("[data-phase=reached]");
  for (let ms = 0; ms < 15_000 && !(await result.count()); ms += FRAME_MS) await advance(page);
  expect(await result.count()).toBe(1);
  expect(await clock(page)).toBeGreaterThan(1_000);
}, { ...COLUMN, ...MOVING });

test("a caption is a sentence, and no JSON", async ({ page, open }) => {
  await openSession({ page, open }, "#/01-messages/echo?program=solution");
  await keys(page, "ArrowRight", "ArrowRight", "ArrowRight");
  await expect(part(page, "caption")).toContainText(/echo/);
  await expect(part(page, "caption")).not.toContainText(/[{}]/);
});

test("a fault that the task never tests gets one warning", async ({ page, open }) => {
  await openSession({ page, open }, embed("25-time/lamport-clock"));
  await seek(page, 0.5);
  await keys(page, "1", "c");
  await says(page, "session-problem", "No scenario of this task crashes a node.");
  await button(page, "Close").click();
  await keys(page, "2", "c");
  await settled(page);
  await expect(part(page, "session-problem")).toHaveCount(0);
}, COLUMN);

test("cut links count as a partition only once no node connects its sides", async ({ page, open }) => {
  await openSession({ page, open }, embed("26-frontier/self-stabilization"));
  const cut = (other) => keys(page, "1", "l", other).then(() => settled(page));
  await seek(page, 0.5);
  for (const other of ["2", "3"]) await cut(other);
  await says(page, "guide", "Several links are cut.");
  await expect(part(page, "guide")).not.toContainText("partitioned");
  for (const other of ["4", "5"]) await cut(other);
  await says(page, "guide", "The network is partitioned.");
}, COLUMN);

test("a lesson's figure opens with its caption, and shows the entries that it names", async ({ page, open }) => {
  await openAsOnePage(page, open, "07-consensus/commit-index");
  await page.locator("figure", { hasText: "Three of five nodes store" }).getByText("Open this run").click();
  await expect(part(page, "caption").locator("mark")).toHaveText(["index 4", "entry 5"]);
  await expect(runPicture(page).locator(".d-named")).toHaveCount(2);
});

test("the idea of a run is whole on a small laptop", async ({ page, open }) => {
  await openSession({ page, open }, "#/06-elections/fencing-token?program=solution");
  await playStep(page);
  await playStep(page);
  await says(page, "step-result", "The idea:");
  await expect(part(page, "step-result")).toBeInViewport({ ratio: 0.99 });
  await expect(page.getByLabel("Scenario")).toBeInViewport({ ratio: 0.99 });
}, SMALL_LAPTOP);

test("on a phone, the steps stay in view below the cluster, and the choice of the run doesn't", async ({ page, open }) => {
  await openSession({ page, open }, "#/12-balancers/round-robin?program=solution");
  await expect(part(page, "proceed")).toBeInViewport({ ratio: 0.99 });
  await expect(part(page, "arena")).toBeInViewport({ ratio: 0.99 });
  await expect(page.getByLabel("Scenario")).not.toBeInViewport();
  await expect(part(page, "guide").getByText("A client sends a request every 10 ms.")).toHaveCount(1);
}, { viewport: { width: 390, height: 664 } });

test("a stop at a figure of a crash shows that node as down", async ({ page, open }) => {
  await openSession({ page, open }, embed("14-logs/record-checksums"));
  await playStep(page);
  await expect(runPicture(page)).toContainText("n1 is down");
  await says(page, "arena", "crashed");
}, COLUMN);

test("going on with the steps while an action is still under way leaves the page working", async ({ page, open }) => {
  const workers = await workerDelays(page);
  await openSession({ page, open }, "#/06-elections/fencing-token?program=solution");
  await workers.holdAll();
  await keys(page, "1", "c", "PageDown");
  await workers.release();
  await page.locator("[data-phase=off-script]").waitFor();
  await part(page, "script").click();
  await page.locator("[data-phase=ready]").waitFor();
});

test("on a task's page, the warning about a fault leaves the details of a node in view", async ({ page, open }) => {
  await openTask(page, open, "05-counters/lost-update");
  await run(page);
  await keys(page, "1", "l", "2");
  await says(page, "session-problem", "No scenario of this task");
  await node(page, "n1").click();
  await button(page, "Close the details").click();
  await expect(page.locator(".cluster-frame > .details")).toHaveCount(0);
}, SMALL_LAPTOP);
