// Tests that a busy learner keeps the view, the focus and the keys.

import { fromMenu, openDebugger, openTask, run, setProgram, showAllResults, showOptions, showTab, toggleMenu, waitUntilIdle } from "../support/course.mjs";
import { workerDelays } from "../support/delays.mjs";
import { expect, test } from "../support/harness.mjs";
import { WHOLE_HUNT } from "../support/hunts.mjs";
import { WRAPPING, idProgram } from "../support/projects.mjs";
import { LAPTOP, PHONE, button, keys, link, part, says, type } from "../support/session.mjs";
import { ECHO } from "../support/work.mjs";

const IDS = "projects/unique-ids";
const code = (page) => part(page, "editor").locator(".cm-content");

async function openProgram({ page, open }, task, text) {
  const workers = await workerDelays(page);
  await openTask(page, open, task);
  if (text) await setProgram(page, text);
  return workers;
}

async function expectUnbrokenTyping(page, interruption) {
  await code(page).press("ControlOrMeta+End");
  await page.keyboard.type("# one");
  await interruption();
  await page.keyboard.type(" two");
  await expect(code(page)).toContainText("# one two");
  await expect(code(page)).toBeFocused();
}

for (const [result, text] of [["a syntax error", "x = = 1\n"], ["a failed Run", "x = 1\n"]]) {
  test(`${result} that arrives late leaves a typist on a phone in their line`, async ({ page, open }) => {
    const workers = await workerDelays(page);
    await open(`#/${ECHO}`);
    await page.locator("[data-tab=code]").click();
    await setProgram(page, text);
    await workers.holdAll();
    await code(page).press("Control+Enter");
    await expectUnbrokenTyping(page, () => workers.release().then(() => waitUntilIdle(page)));
  }, PHONE);
}

test("a search that ends leaves a typist in their line", async ({ page, open }) => {
  const workers = await openProgram({ page, open }, "05-counters/lost-update");
  await run(page);
  await showAllResults(page);
  await workers.holdNew();
  await button(part(page, "rare-failures"), "Try all orders").first().click();
  await expectUnbrokenTyping(page, () => workers.release().then(() => part(page, "story").waitFor({ state: "attached" })));
}, LAPTOP);

test("turning a tablet leaves a typist in their line", async ({ page, open }) => {
  await openTask(page, open, ECHO);
  await expectUnbrokenTyping(page, async () => {
    await page.setViewportSize({ width: 768, height: 1024 });
    await expect(part(page, "lesson")).toBeHidden();
  });
}, { viewport: { width: 1024, height: 768 } });

test("a hunt's find leaves the reading's tab alone, and Explain then opens its story", async ({ page, open }) => {
  await openProgram({ page, open }, `${IDS}?stage=2`, WRAPPING);
  await run(page);
  await part(page, "story").waitFor({ state: "attached" });
  await expect(part(page, "lesson")).toBeVisible();
  await expect(part(page, "story")).toBeHidden();
  await button(part(page, "verdict"), "Explain").click();
  await expect(part(page, "story")).toBeVisible();
}, { ...LAPTOP, ...WHOLE_HUNT });

test("a hunt's find waits behind a button while the learner presents", async ({ page, open }) => {
  const workers = await openProgram({ page, open }, `${IDS}?stage=2`, WRAPPING);
  await workers.holdNew();
  await run(page);
  await fromMenu(page, "Present");
  const title = await part(page, "presenter").getAttribute("aria-label");
  await workers.release();
  await says(page, "verdict", "of the hunt fails");
  await expect(part(page, "presenter")).toHaveAttribute("aria-label", title);
  await type(page, "Escape");
  await button(page, "Show the new failure").click();
  await expect(part(page, "focus-pane")).toBeVisible();
  await expect(part(page, "late-result")).toHaveCount(0);
}, { ...LAPTOP, ...WHOLE_HUNT });

test("a debugger that opens during a Run stays with the earlier program", async ({ page, open }) => {
  const workers = await openProgram({ page, open }, IDS, idProgram('"OLD"'));
  await run(page);
  await setProgram(page, idProgram('"NEW"'));
  await workers.holdAll();
  await part(page, "run-button").click();
  await openDebugger(page);
  await workers.release();
  await waitUntilIdle(page);
  await says(page, "debugger", "OLD");
  await expect(part(page, "debugger")).not.toContainText("NEW");
  await button(page, "Show the new run").click();
  await says(page, "debugger", "NEW");
}, LAPTOP);

test("an Escape that closes something doesn't stop the Run", async ({ page, open }) => {
  const workers = await openProgram({ page, open }, IDS, idProgram("1"));
  const write = (text) => code(page).press("ControlOrMeta+End").then(() => page.keyboard.type(text));
  await run(page);
  await workers.holdAll();
  await part(page, "run-button").click();
  for (const [selector, openIt] of [
    [".more-panel", () => toggleMenu(page)],
    [".options-panel", () => showOptions(page)],
    ["dialog[open]", () => fromMenu(page, "Save or load your work")],
    ["[role=menu]", () => keys(page, "1")],
    [".cm-tooltip-autocomplete", () => write("rep")],
    [".cm-signature", () => write("ly(")],
    [".cm-editing", () => write(" ")],
  ]) {
    await openIt();
    await expect(page.locator(selector)).toBeVisible();
    await type(page, "Escape");
    await expect(page.locator(selector)).toBeHidden();
    await expect(part(page, "run-bar"), selector).toHaveAttribute("data-busy", "true");
  }
  await type(page, "Escape");
  await expect(part(page, "run-bar")).toHaveAttribute("data-busy", "false");
}, LAPTOP);

test("the focus stays near a control that is removed or disabled", async ({ page, open }) => {
  const expectFocusIn = (selector) => expect(page.locator(`${selector}:focus-within`)).toBeVisible();
  await openProgram({ page, open }, IDS, idProgram("1"));
  await run(page);
  await button(page, "Explain").first().press("Control+Enter");
  await waitUntilIdle(page);
  await expectFocusIn(".task-page");
  await showTab(page, "Timeline");
  await page.getByRole("button", { name: /ms (delivered|response)/ }).first().press("Enter");
  await expectFocusIn(".run-view");
  await showOptions(page);
  await part(page, "new-seed").click();
  await part(page, "same-seed").press("Enter");
  await expect(part(page, "same-seed")).not.toBeFocused();
  await expectFocusIn(".options-panel");
}, LAPTOP);

test("the news of a hunt in the background stays inside the header", async ({ page, open }) => {
  const workers = await openProgram({ page, open }, `${IDS}?stage=2`, WRAPPING);
  await workers.holdNew();
  await run(page);
  await link(part(page, "solved"), "Next stage").click();
  for (const width of [1366, 320]) {
    await page.setViewportSize({ width, height: 650 });
    for (const name of ["background-hunt", "run-button", "more-button"]) {
      const control = part(page.locator("header.bar"), name);
      await expect(control).toBeInViewport({ ratio: 1 });
      await control.click({ trial: true });
    }
  }
}, { ...LAPTOP, ...WHOLE_HUNT });
