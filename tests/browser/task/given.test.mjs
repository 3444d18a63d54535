// Tests a task's given code: its tabs, copying its functions, and running functions of the reference solution.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { checks, openTask, program, run, setProgram } from "../support/course.mjs";
import { test } from "../support/harness.mjs";

const task = "01-messages/call";
const tabs = (page) => page.locator(".file-tab");

test("given code is shown in a tab, and a copied function becomes part of the program", async ({ page, open }) => {
  await openTask(page, open, task);
  await tabs(page).nth(1).click();
  const given = page.locator("[data-test=given-code][data-state=ready]");
  await given.waitFor();
  const button = given.locator(".cm-edit-function").first();
  const name = (await button.getAttribute("aria-label")).split(": ")[1];
  await button.click();
  await page.locator("[data-test=given-code]").waitFor({ state: "detached" });
  await page.locator("[data-test=editor]").getByText(`def ${name}`).first().waitFor();
});

test("using functions of the reference solution does not solve the task", async ({ page, open }) => {
  await openTask(page, open, task);
  for (const name of await page.locator("[data-reference]").evaluateAll((items) => items.map((item) => item.dataset.reference))) {
    await page.locator(`[data-reference=${name}]`).click();
  }
  await run(page);
  assert.deepEqual((await checks(page)).filter((row) => row.outcome !== "pass"), []);
  await page.locator("[data-test=assisted-pass]").waitFor();
  assert.equal(await page.locator("[data-test=solved]").count(), 0);
});

test("an error in given code names its file", async ({ page, open }) => {
  // The given code of this task calls a function that the program lacks.
  await openTask(page, open, "01-messages/retry");
  await setProgram(page, "# nothing yet\n");
  await run(page);
  assert.match(await page.locator("[data-test=given-line]").first().innerText(), /\.py, line \d+/);
});

test("a draft of the first release opens completely and passes", async ({ page, context, open }) => {
  const text = readFileSync(new URL(`../../drafts/${task}.py`, import.meta.url), "utf8");
  const record = JSON.stringify({ text, ranges: [[0, 10]], unlocked: false });
  await context.addInitScript(([key, value]) => localStorage.setItem(key, value), [`netsplit:1:draft:${task}`, record]);
  await openTask(page, open, task);
  await page.getByText(program(task, "solution").split("\n")[0]).first().waitFor();
  await run(page);
  await page.locator("[data-test=solved]").waitFor();
});
