// Tests the notice after a crash of the app, and the ways in which the app could crash or blame a program by itself.

import { assertAccessible } from "../support/accessibility.mjs";
import { fromMenu, openTask, program, setProgram } from "../support/course.mjs";
import { workerDelays } from "../support/delays.mjs";
import { takeOverFrames } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { buildFor } from "../support/report.mjs";
import { CLIPBOARD, LAPTOP, RAFT, button, keys, link, openSession, part, says } from "../support/session.mjs";
import { ECHO } from "../support/work.mjs";
import { addWorkerScript } from "../support/workers.mjs";

const AFTER_CRASH = /^uncaught: /;

// Yew panics if the browser refuses to set an attribute.
function refuseNextAttribute() {
  const { setAttribute } = Element.prototype;
  Element.prototype.setAttribute = function (name, value) {
    if (!new Error().stack.includes("wasm") || name !== "class") return setAttribute.call(this, name, value);
    Element.prototype.setAttribute = setAttribute;
    throw new Error("refused");
  };
}

async function expectNotice(page, route) {
  const notice = page.getByRole("alertdialog");
  await expect(notice).toContainText(`address ${route}`);
  for (const key of ["Escape", "Escape", "Escape"]) await page.keyboard.press(key);
  await button(notice, "Reload the page").click({ trial: true });
  return notice;
}

test("a panic names its place, offers the code, and ends all claims to save", async ({ page, open, expectProblem }) => {
  expectProblem(AFTER_CRASH);
  await openTask(page, open, ECHO);
  await setProgram(page, "# my work");
  await page.evaluate(refuseNextAttribute);
  await part(page, "run-button").dispatchEvent("click");
  const notice = await expectNotice(page, `#/${ECHO}`);
  await expect(notice).toContainText(/panicked at .*\.rs:\d+/);
  await expect(page.getByText(/saved/i).filter({ visible: true })).toHaveCount(0);
  await notice.locator("summary").press("Enter");
  await expect(notice.getByRole("textbox")).toHaveValue("# my work");
  await button(notice, "Copy the details").click();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/panicked at .*\nbuild \w+/s);
  await assertAccessible(page);
}, { ...LAPTOP, ...CLIPBOARD });

test("a crash links to the issues only if the build knows its repository", async ({ page, open }) => {
  for (const [repository, links] of [["https://example.org/netsplit.git", ["https://example.org/netsplit/issues"]], ["", []]]) {
    await buildFor(page, repository);
    await page.goto("about:blank");
    await open("#/glossary");
    await page.evaluate(() => netsplitCrash("a test"));
    const notice = await expectNotice(page, "#/glossary");
    expect(await notice.locator("a").evaluateAll((all) => all.map(({ href }) => href))).toEqual(links);
  }
});

// The first response says that the worker is ready.
function damageResponses() {
  const { postMessage } = globalThis;
  let responses = 0;
  globalThis.postMessage = (data) => postMessage(data instanceof Uint8Array && ++responses > 1 ? new Uint8Array([255]) : data);
}

test("a crash of the simulator offers its details, in a task and in a demo", async ({ page, context, open }) => {
  await addWorkerScript(context, damageResponses);
  const copyFrom = async (notice) => {
    await button(part(page, notice), "Copy the details").click();
    return page.evaluate(() => navigator.clipboard.readText());
  };
  await openTask(page, open, ECHO);
  await part(page, "run-button").click();
  await button(part(page, "verdict"), "Details").click();
  expect(await copyFrom("ending")).toContain(`seed 1\naddress #/${ECHO}\nbuild `);
  await open(RAFT);
  expect(await copyFrom("session-problem")).toContain(`address ${RAFT}\nbuild `);
}, { ...LAPTOP, ...CLIPBOARD });

async function enterFullScreen(page) {
  await keys(page, "f");
  await page.locator(":fullscreen").waitFor();
}

for (const [mode, query, prepare] of [
  ["presenter mode", "?view=present"],
  ["full screen", "?view=present", enterFullScreen],
  ["a dialog", "", (page) => fromMenu(page, "Save or load your work")],
  ["an embed", "?view=embed"],
]) {
  test(`the notice of a trap stands above ${mode}`, async ({ page, open, expectProblem }) => {
    expectProblem(AFTER_CRASH);
    await openSession({ page, open }, RAFT + query);
    await prepare?.(page);
    await page.evaluate(() => reportError(new WebAssembly.RuntimeError("memory access out of bounds")));
    await expectNotice(page, RAFT + query);
  }, LAPTOP);
}

test("the viewer can leave two programs while both are simulating", async ({ page, open }) => {
  const workers = await workerDelays(page);
  await openSession({ page, open }, `#/${ECHO}?program=solution&beside=starter`);
  await workers.holdAll();
  await part(page, "arena").first().press("1");
  await page.getByRole("menuitem", { name: /^Crash/ }).first().click();
  await link(page, "Build it yourself").click();
  await expect(part(page, "editor")).toHaveAttribute("data-state", "ready");
}, LAPTOP);

// An hour passes after every 101 readings of the worker's clock, which sooner or later hits a handler.
function sleepNowAndThen() {
  const now = performance.now.bind(performance);
  let readings = 0;
  performance.now = () => now() + Math.floor(++readings / 101) * 3_600_000;
}

test("a right program passes although the computer sleeps during its Run", async ({ page, context, open }) => {
  await addWorkerScript(context, sleepNowAndThen);
  const workers = await workerDelays(page);
  await page.clock.install();
  // The IDs of this clock's frames don't fit into 32 bits, so the app couldn't cancel one.
  await page.addInitScript(takeOverFrames);
  await openTask(page, open, ECHO);
  await setProgram(page, program(ECHO, "solution"));
  await page.locator("[data-scenario]").first().waitFor({ state: "attached" });
  await workers.holdAll();
  await part(page, "run-button").click();
  await page.clock.fastForward("01:00:00");
  await workers.release();
  await says(page, "verdict-label", "Passed");
}, LAPTOP);
