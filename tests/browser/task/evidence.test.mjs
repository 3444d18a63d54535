// Tests the data of the learner's nodes that the page draws beside a failure.

import assert from "node:assert/strict";
import { assertAccessible } from "../support/accessibility.mjs";
import { fromMenu, mistakes, openAsOnePage, openTask, program, run, setProgram, showColumn } from "../support/course.mjs";
import { runPicture } from "../support/drawing.mjs";
import { expect, test } from "../support/harness.mjs";
import { PHONE, SMALL_LAPTOP, WHOLE, part } from "../support/session.mjs";

const BUCKET = "12-balancers/token-bucket";
const ECHO = "01-messages/echo";
const SAME_ID = `from sim import node, reply

@node.on("generate")
def generate(msg):
    reply(msg, {"type": "generate_ok", "id": "tea"})
`;

const wrongRow = (page) => part(page, "evidence").locator(".is-wrong");

async function failWithWrongWait(page, open) {
  await open(`#/${BUCKET}`);
  await part(page, "editor").and(page.locator("[data-state=ready]")).waitFor({ state: "attached" });
  await showColumn(page, "code");
  await setProgram(page, mistakes(BUCKET).find(({ slug }) => slug === "always-whole-wait").text);
  await run(page);
}

test("a failure shows the learner's call above the wrong response, and a pass shows neither", async ({ page, open }) => {
  await failWithWrongWait(page, open);
  await expect(wrongRow(page)).toContainText("retry_after_ms=100");
  await expect(wrongRow(page)).toBeInViewport(WHOLE);
  await expect(part(page, "evidence").locator(".is-call").getByText('take_token(key="crawler")').last()).toBeInViewport(WHOLE);
  await expect(runPicture(page)).toBeInViewport(WHOLE);
  await assertAccessible(page, ".evidence");
  await setProgram(page, program(BUCKET, "solution"));
  await run(page);
  await expect(part(page, "evidence")).toHaveCount(0);
}, SMALL_LAPTOP);

test("the steps show where the clock is, and their rows stay", async ({ page, open }) => {
  await failWithWrongWait(page, open);
  const steps = part(page, "evidence").locator(".evidence-step");
  await expect(steps.last()).toHaveClass(/is-past/);
  const before = await steps.allTextContents();
  await part(page, "arena").press("Home");
  await expect(steps.last()).not.toHaveClass(/is-past/);
  assert.deepEqual(await steps.allTextContents(), before);
}, SMALL_LAPTOP);

test("the starter's run leaves the room to the picture that the lesson speaks of", async ({ page, open }) => {
  await openTask(page, open, BUCKET);
  await run(page);
  await expect(runPicture(page)).toBeInViewport(WHOLE);
  await expect(part(page, "evidence")).toHaveCount(0);
}, SMALL_LAPTOP);

test("a failing project draws its data, and marks the ID that it gave out twice", async ({ page, open }) => {
  await openTask(page, open, "projects/unique-ids");
  await setProgram(page, SAME_ID);
  await run(page);
  await expect(wrongRow(page).last()).toContainText('id="tea"');
  await expect(runPicture(page)).toContainText("tea");
}, SMALL_LAPTOP);

test("a malformed message that stops the scenario leaves the picture and the data in view", async ({ page, open }) => {
  await openAsOnePage(page, open, ECHO);
  await setProgram(page, program(ECHO, "solution").replace('"type": "echo_ok"', '"type": "echo"'));
  await run(page);
  await expect(wrongRow(page)).toContainText("KeyError: msg_id");
  await expect(runPicture(page)).toBeInViewport(WHOLE);
}, SMALL_LAPTOP);

test("a phone shows the wrong value without scrolling", async ({ page, open }) => {
  await failWithWrongWait(page, open);
  await showColumn(page, "run");
  await expect(wrongRow(page)).toBeInViewport(WHOLE);
}, PHONE);

test("on a phone, the run as text leaves the data its room above the player", async ({ page, open }) => {
  await failWithWrongWait(page, open);
  await showColumn(page, "run");
  await expect(part(page, "evidence")).toBeVisible();
  for (const name of ["Legend", "As text"]) await fromMenu(page, name);
  await expect(page.locator(".cluster-text")).toBeVisible();
  const [evidence, caption] = await Promise.all(["evidence", "caption"].map((name) => part(page, name).boundingBox()));
  expect(evidence.y + evidence.height).toBeLessThanOrEqual(caption.y);
  await page.locator(".cluster-text tr").last().scrollIntoViewIfNeeded();
  await expect(page.locator(".cluster-text tr").last()).toBeInViewport();
}, PHONE);

test("on a phone, the legend and the text leave the cluster whole, and shrink no picture", async ({ page, open }) => {
  await open("#/03-gossip/flood");
  await run(page);
  await showColumn(page, "run");
  const picture = page.locator(".run-pane .cluster-picture");
  for (const name of ["Legend", "As text"]) {
    await expect(picture).toBeVisible();
    await fromMenu(page, name);
    await expect(picture).toBeHidden();
    const [arena, caption] = await Promise.all([page.locator(".run-pane .arena"), part(page, "caption")].map((box) => box.boundingBox()));
    expect(arena.y + arena.height).toBeLessThanOrEqual(caption.y);
    await fromMenu(page, name);
  }
}, PHONE);
