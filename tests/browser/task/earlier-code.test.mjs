// Tests running a task with the learner's own solutions of earlier tasks.

import { openAsOnePage, openTask, program, run, setProgram, showAllResults, showOptions, showReading } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { WHOLE_HUNT } from "../support/hunts.mjs";

const task = "06-elections/request-vote";
const [heartbeats, timeouts, terms] = ["leader-heartbeats", "randomized-timeouts", "raft-terms"].map((slug) => `06-elections/${slug}`);

async function openWithSolved({ page, context, open }, programs) {
  const records = Object.entries(programs).flatMap(([id, text]) => [
    [`netsplit:1:draft:${id}`, JSON.stringify({ text })],
    [`netsplit:1:progress:${id}`, JSON.stringify({ seeds: 3, tried: true })],
  ]);
  await context.addInitScript((all) => all.forEach(([key, value]) => localStorage.setItem(key, value)), records);
  await openAsOnePage(page, open, task);
}

async function switchOn(page) {
  await showOptions(page);
  await page.getByLabel("Run with my solutions of earlier tasks").check();
}

test("a solved task offers the learner's earlier solutions, and then runs and shows them", async ({ page, context, open }) => {
  await openWithSolved({ page, context, open }, { [terms]: `${program(terms, "solution")}\nprint("my terms")\n` });
  await setProgram(page, program(task, "solution"));
  await run(page);
  await showAllResults(page);
  await page.getByRole("button", { name: "Use your solutions of the earlier tasks, too" }).click();
  await run(page);
  await expect(page.locator("[data-test=earlier-credit]")).toContainText("your code for 1 of 3 earlier tasks");
  await showReading(page, "Output");
  await page.getByText("my terms").first().waitFor();
  await page.reload();
  await page.getByRole("combobox", { name: "Given code" }).selectOption("your_earlier_code.py");
  await page.locator("[data-test=given-code]").getByText("def observe_term").waitFor();
  await showOptions(page);
  await expect(page.locator("[data-test=earlier-code] [data-own=true]")).toContainText("observe_term");
});

test("a failure names the earlier task whose code has the fault", async ({ page, context, open }) => {
  const neverStands = `${program(timeouts, "solution")}\n\ndef check_timer():\n    pass\n`;
  const programs = { [heartbeats]: program(heartbeats, "solution"), [timeouts]: neverStands, [terms]: program(terms, "solution") };
  await openWithSolved({ page, context, open }, programs);
  await setProgram(page, program(task, "solution"));
  await switchOn(page);
  await run(page);
  await expect(page.locator("[data-test=earlier-fault] a")).toHaveAttribute("href", new RegExp(`${timeouts}$`), { timeout: 60_000 });
  await expect(page.locator("[data-test=verdict] [data-test=earlier-fault] a")).toBeInViewport();
});

test("a hunt's find after a pass with earlier code is shown, and blames no earlier task", async ({ page, context, open }) => {
  await openWithSolved({ page, context, open }, { [terms]: program(terms, "solution") });
  const regrants = program(task, "solution").replace("if term < current_term or", "if (term < current_term and voted_for != candidate) or");
  await setProgram(page, regrants);
  await switchOn(page);
  await run(page);
  await expect(page.locator("[data-test=nudge]")).toBeVisible({ timeout: 120_000 });
  await expect(page.locator("[data-test=verdict-label]")).toContainText("hunt");
  await expect(page.locator("[data-test=earlier-fault]")).toHaveCount(0);
}, WHOLE_HUNT);

test("right earlier code isn't blamed for a fault in the current task", async ({ page, context, open }) => {
  await openWithSolved({ page, context, open }, { [terms]: program(terms, "solution") });
  await switchOn(page);
  await run(page);
  await expect(page.locator("[data-test=earlier-fault]")).toContainText("look at this task's code first", { timeout: 60_000 });
});

test("the switch is off until an earlier task is solved", async ({ page, open }) => {
  await openTask(page, open, task);
  await showOptions(page);
  await expect(page.getByLabel("Run with my solutions of earlier tasks")).toBeDisabled();
});
