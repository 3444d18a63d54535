// Tests what Back, a reload and Continue bring back.

import { openTask, run, setProgram, showOptions } from "../support/course.mjs";
import { workerDelays } from "../support/delays.mjs";
import { expect, test } from "../support/harness.mjs";
import { WHOLE_HUNT } from "../support/hunts.mjs";
import { WRAPPING, idProgram } from "../support/projects.mjs";
import { LAPTOP, keys, link, openSession, part, says } from "../support/session.mjs";
import { ECHO } from "../support/work.mjs";

const IDS = "projects/unique-ids";

const expectStage = (page, number) => expect(page.locator(".crumb-task")).toContainText(`${number} of `);

test("Back brings the seed and the failure back, and a reload the seed", async ({ page, open }) => {
  await openTask(page, open, ECHO);
  await setProgram(page, "x = 1\n");
  await showOptions(page);
  await part(page, "seed-input").fill("4711");
  await run(page);
  const verdict = await part(page, "verdict").textContent();
  await keys(page, "a");
  await page.getByRole("menuitem", { name: "Compare or embed" }).click();
  await part(page, "session").waitFor();
  await page.goBack();
  await expect(part(page, "verdict")).toHaveText(verdict);
  await expect(page.locator(".run-seed")).toContainText("4711");
  await page.reload();
  await expect(part(page, "seed-input")).toHaveValue("4711");
}, LAPTOP);

test("Back and a reload return to the stage that has passed", async ({ page, open }) => {
  await openTask(page, open, IDS);
  await setProgram(page, idProgram("len(sent)"));
  await run(page);
  await link(part(page, "solved"), "Next stage").click();
  await expectStage(page, 2);
  await page.goBack();
  await says(page, "verdict", "Stage 1 passed");
  await page.reload();
  await expectStage(page, 1);
}, LAPTOP);

test("Continue opens the stage of an open bug, which has its story, and a later stage leads there", async ({ page, open }) => {
  await openTask(page, open, `${IDS}?stage=2`);
  await setProgram(page, WRAPPING);
  await run(page);
  const reason = await part(page, "story-reason").textContent();
  await open("#/");
  await page.reload();
  await part(page, "start").click();
  await expectStage(page, 2);
  await expect(part(page, "story-reason")).toHaveText(reason);
  await open(`#/${IDS}?stage=3`);
  await link(part(page, "verdict"), "Go to stage 2").click();
  await says(page, "verdict", `Open bug. ${reason.slice(0, 40)}`);
}, { ...LAPTOP, ...WHOLE_HUNT });

test("two quick choices beside a live run both count", async ({ page, open }) => {
  const workers = await workerDelays(page);
  await openSession({ page, open }, `#/${ECHO}?program=solution`);
  await workers.holdAll();
  await page.locator(".run-choices select").nth(1).selectOption("starter");
  await page.getByLabel("Beside it").selectOption("solution");
  await workers.release();
  await expect(page.locator(".side-title b")).toHaveText([/starter/i, /solution/i]);
}, LAPTOP);

test("Back closes a dialog whose column it hides", async ({ page, open }) => {
  await open("#/projects/unique-ids?stage=1");
  await page.locator("[data-test=editor] .cm-content").waitFor({ state: "attached" });
  await open("#/projects/unique-ids?stage=2");
  await expect(page).toHaveTitle(/Many nodes/);
  await page.locator("[data-tab=code]").click();
  await page.getByRole("button", { name: "Add a file" }).click();
  await expect(page.getByLabel("File name")).toBeFocused();
  await page.goBack();
  await expect(page).toHaveTitle(/One node/);
  await expect(page.locator("dialog[open]")).toHaveCount(0);
}, { viewport: { width: 390, height: 664 } });
