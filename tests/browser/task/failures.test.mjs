// Tests the tools that find and explain failures, as a learner uses them.

import assert from "node:assert/strict";
import { assertAccessible } from "../support/accessibility.mjs";
import { mistakes, openTask, program, run, setProgram } from "../support/course.mjs";
import { test } from "../support/harness.mjs";
import { LAPTOP, button, part, says } from "../support/session.mjs";

const VOTE = "06-elections/persistent-vote";
const COUNTER = "05-counters/lost-update";
const SLOW = { timeout: 120_000 };

const mistake = (task, slug) => mistakes(task).find((found) => found.slug === slug).text;

async function runProgram(page, open, task, text) {
  await openTask(page, open, task);
  await setProgram(page, text);
  await run(page);
}

async function explainFirstFailure(page) {
  await page.locator("[data-check][data-outcome=fail]").getByRole("button", { name: "Explain" }).first().click();
  await part(page, "story").waitFor(SLOW);
}

async function repeatWith(page, text, verdict) {
  await setProgram(page, text);
  await button(page, "Run the same faults with the new code").click();
  await says(page, "replay-verdict", verdict);
}

test("a failure becomes a story, and the same faults judge each edit", async ({ page, open }) => {
  const wrong = mistake(VOTE, "responds-before-sync");
  await runProgram(page, open, VOTE, wrong);
  await explainFirstFailure(page);
  await says(page, "shrink-status", "no longer shows this failure");
  await says(page, "story", "crashes");
  await says(page, "story-lines", "reply(msg");
  await page.locator(".story-step").first().click();
  await repeatWith(page, `${wrong}\n# Only a comment.\n`, "Still fails");
  await says(page, "comparison", "your edit changed nothing");
  await repeatWith(page, program(VOTE, "solution"), "Passes now");
  await says(page, "comparison", "First difference");
  await assertAccessible(page);
}, LAPTOP);

test("a link opens the same story and leaves the visitor's program alone", async ({ page, open, context }) => {
  await runProgram(page, open, COUNTER, mistake(COUNTER, "acknowledges-failed-cas"));
  await explainFirstFailure(page);
  const [story, link] = await Promise.all([part(page, "story").innerText(), part(page, "story-link").locator("code").textContent()]);
  assert.ok(link.length < 800, link);
  await setProgram(page, "# My own program.\n");
  await page.close({ runBeforeUnload: true });
  const visitor = await context.newPage();
  await visitor.goto(link);
  await part(visitor, "story").waitFor(SLOW);
  assert.equal(await part(visitor, "story").innerText(), story);
  await part(visitor, "editor").getByText("# My own program.").waitFor();
  await visitor.goto(link.slice(0, -4));
  await says(visitor, "bad-link", "incomplete or damaged");
}, LAPTOP);

test("many seeds keep the first failure, can be stopped, and end their workers", async ({ page, open }) => {
  await runProgram(page, open, COUNTER, mistake(COUNTER, "acknowledges-failed-cas"));
  const workers = page.workers().length;
  await button(page, "Try 1,000 seeds").click();
  await part(page, "seeds-progress").getByText("left").waitFor(SLOW);
  await part(page, "many-seeds").getByRole("button", { name: "Stop" }).click();
  await says(page, "seeds-result", "1 check failed");
  assert.equal(await page.locator("[data-failed-check=total]").getAttribute("data-seed"), "1");
  while (page.workers().length > workers) await page.waitForTimeout(100);
  await part(page, "many-seeds").getByRole("button", { name: "Explain" }).click();
  await says(page, "story-reason", "total fails");
  await assertAccessible(page);
}, LAPTOP);

test("all orders prove the solution, and find the shortest run that breaks a mistake", async ({ page, open }) => {
  await runProgram(page, open, VOTE, program(VOTE, "solution"));
  await button(page, "Try all orders").first().click();
  await part(page, "search-meter").getByText(/Checked all [\d,]+ states/).waitFor(SLOW);
  await setProgram(page, mistake(VOTE, "responds-before-sync"));
  await says(page, "search-meter", "You have changed the program");
  await button(page, "Try all orders").first().click();
  await part(page, "story").waitFor(SLOW);
  await says(page, "search-meter", "not all");
  await says(page, "story", "crashes");
  await repeatWith(page, program(VOTE, "solution"), "Passes now");
  await assertAccessible(page);
}, LAPTOP);

test("a player who follows the suggestions breaks the program", async ({ page, open }) => {
  await runProgram(page, open, VOTE, mistake(VOTE, "responds-before-sync"));
  await button(page, "Play the network").first().click();
  const isReady = () => page.locator("[data-test=moves][aria-busy=false]").waitFor({ state: "attached" });
  await part(page, "moves").getByRole("button", { name: "Crash" }).first().click();
  await says(page, "moves-made", "1 move so far");
  await assertAccessible(page);
  await button(page, "Undo").click();
  for (let left = Infinity; left > 1; ) {
    await isReady();
    await button(page, "Suggest a move").click();
    const steps = Number((await part(page, "play-status").getByText(/within/).innerText(SLOW)).match(/within (\d+)/)[1]);
    assert.ok(steps < left, `${steps} steps after ${left}`);
    left = steps;
    await page.locator("[data-test=moves] .is-primary").press("Enter");
  }
  await says(page, "play-status", "You broke");
  await part(page, "focus-pane").getByRole("button", { name: "Explain" }).click();
  await says(page, "story", "crashes");
}, LAPTOP);
