// Tests that the run of a task is live: on the task's page, at its own address, and beside a second program.

import { assertAccessible } from "../support/accessibility.mjs";
import { mistakes, openAsOnePage, openTask, program, run, setProgram, showTab } from "../support/course.mjs";
import { runPicture } from "../support/drawing.mjs";
import { expect, test } from "../support/harness.mjs";
import { CLIPBOARD, LAPTOP, RAFT, button, centre, copyLink, digest, keys, node, openSession } from "../support/session.mjs";
import { part, playStep, replayWith, says, seek, settled, type } from "../support/session.mjs";

const FLOOD = "03-gossip/flood";
const FENCING = "#/06-elections/fencing-token?program=solution&beside=mistake-token-not-compared";
const DESK = { ...LAPTOP, ...CLIPBOARD };

const stored = (page) => page.evaluate(() => ({ ...localStorage }));
const crashed = (page, name) => node(page, name, "[data-status=crashed]");
const choose = (page, name) => page.getByRole("menuitem", { name }).click();

test("a learner takes over a failed run, which then has no verdict and changes no progress", async ({ page, open }) => {
  await openTask(page, open, FLOOD);
  await run(page);
  await says(page, "caption", "This is the moment of the failure");
  const before = await stored(page);
  const { x, y } = await centre(page, "n2");
  await page.mouse.click(x, y);
  await choose(page, "Crash");
  await crashed(page, "n2").waitFor();
  await expect(page.locator(".scrubber .tone-failure")).toHaveCount(0);
  await expect(page.locator(".scenario.is-selected")).toHaveCount(0);
  await assertAccessible(page);
  await showTab(page, "Timeline");
  await expect(page.locator(".diagram-frame .is-kill")).toHaveCount(1);
  await showTab(page, "Cluster");
  await button(page, "Undo").click();
  await says(page, "caption", "This is the moment of the failure");
  await expect(crashed(page, "n2")).toHaveCount(0);
  expect(await stored(page)).toEqual(before);
}, DESK);

test("the solution runs without showing its code, and a link repeats the viewer's actions", async ({ page, open }) => {
  await openSession({ page, open }, `#/${FLOOD}?program=solution`);
  await expect(page.getByRole("button", { name: /Debug|Edit/ })).toHaveCount(0);
  await assertAccessible(page);
  await seek(page, 0.3);
  const judged = await digest(page);
  await keys(page, "2", "c");
  await settled(page).then(() => seek(page, 0.5));
  const [changed, link] = [await digest(page), await copyLink(page)];
  await keys(page, "u");
  expect(await digest(page)).toBe(judged);
  await openSession({ page, open }, link);
  expect(await digest(page)).toBe(changed);
  await expect(part(page, "unjudged")).toBeVisible();
  expect(await stored(page)).toEqual({});
}, DESK);

for (const [task, text] of [["01-messages/echo", '{"type": "echo", "echo": "zebra"}'], ["04-wire/tcp-echo", String.raw`zebra\n`]]) {
  test(`after the scenario of ${task}, a request is sent again with another value`, async ({ page, open }) => {
    await openSession({ page, open }, `#/${task}?program=solution`);
    await keys(page, "End", "r");
    await part(page, "action-dialog").getByRole("textbox").fill(text);
    await type(page, "Enter").then(() => settled(page));
    await expect(async () => {
      await keys(page, "ArrowRight");
      await expect(part(page, "cluster")).toContainText("zebra", { timeout: 200 });
    }).toPass();
  }, DESK);
}

test("a shrunk failure opens on its own page with the learner's actions", async ({ page, open }) => {
  const task = "06-elections/persistent-vote";
  await openAsOnePage(page, open, task);
  await setProgram(page, mistakes(task).find(({ slug }) => slug === "responds-before-sync").text);
  await run(page);
  await button(page, "Explain").first().click();
  await expect(part(page, "shrink-status")).toContainText("found no shorter one");
  await says(page, "story", "crashes");
  await keys(page, "1", "c");
  await crashed(page, "n1").waitFor();
  await keys(page, "a");
  await choose(page, "Compare or embed this run");
  await part(page, "session").waitFor().then(() => settled(page));
  await expect(crashed(page, "n1")).toBeVisible();
  await expect(part(page, "session-problem")).toHaveCount(0);
  await expect(page.getByLabel("Program").locator(":checked")).toHaveText("Your code");
}, DESK);

test("two programs share the clock and the actions, and stop where their pictures differ", async ({ page, open }) => {
  await openSession({ page, open }, FENCING);
  await expect(page.locator(".side-title b")).toHaveText(["Solution", "Mistake “token not compared”"]);
  await playStep(page);
  await expect(runPicture(page).first()).toContainText("refused");
  await expect(runPicture(page).last()).not.toContainText("refused");
  await part(page, "arena").first().focus();
  await type(page, "Home", "ArrowRight", "ArrowRight", "1", "c");
  await expect(crashed(page, "n1")).toHaveCount(2);
  await type(page, "u");
  await expect(crashed(page, "n1")).toHaveCount(0);
}, DESK);

test("the viewer's own program runs beside a module, and each side says so", async ({ page, open }) => {
  await openTask(page, open, "01-messages/echo");
  await setProgram(page, program("01-messages/echo", "solution"));
  await openSession({ page, open }, "#/01-messages/echo?program=own");
  await page.getByLabel("Beside it").focus();
  await page.getByLabel("Beside it").selectOption("Module echo");
  await expect(page.locator(".side-title b")).toHaveText(["Your code", "Module echo"]);
  await expect(page.getByLabel("Beside it")).toBeFocused();
}, DESK);

test("a wrong address names its cause and the choices", async ({ page, open }) => {
  for (const [query, cause] of [
    ["program=solutoin", /no program "solutoin"\. It has: solution, starter/],
    ["program=solution&scenario=zebra", /no scenario "zebra"\. It has: \w+/],
    ["program=own", /no program of yours/],
    ["program=own&failure=1abc", /incomplete or damaged/],
  ]) {
    await open(`#/${FLOOD}?${query}`);
    await says(page, "load-failed", cause);
  }
});

test("a demo has a timeline that ends at the clock, also in an embed", async ({ page, open }) => {
  for (const view of ["", "&view=embed"]) {
    await openSession({ page, open }, `${RAFT}?step=2${view}`);
    await keys(page, "t");
    await expect(part(page, "timeline").locator(".diagram-frame .is-message")).toBeVisible();
    await expect(part(page, "timeline").locator(".future")).toHaveCount(1);
    await type(page, "t");
    await expect(part(page, "timeline")).toHaveCount(0);
  }
}, DESK);

test("live Python has the debugger", async ({ page, open }) => {
  await openSession({ page, open }, `${RAFT}?step=2`);
  await expect(button(page, "Debug")).toHaveCount(0);
  await keys(page, "e");
  await replayWith(page, 'from sim import every\nticks = 0\ndef tick():\n    global ticks\n    ticks += 7\nevery(50, tick)\n');
  await seek(page, 0.12);
  await button(page, "Debug").click();
  await says(page, "debugger", "def tick");
  await type(page, "ArrowRight");
  await says(page, "debugger", "ticks += 7");
  await expect(part(page, "debugger")).toContainText("14");
  await part(page, "debugger-variables").getByRole("button", { name: "ticks" }).click();
  await says(page, "why-status", "Why is ticks = 14? This line stored 14.");
}, DESK);
