// Tests the steps of a demo while its author changes them: moving one, the warning about its picture, and Publish.

import { readFileSync } from "node:fs";
import { setProgram } from "../support/course.mjs";
import { download } from "../support/files.mjs";
import { expect, test } from "../support/harness.mjs";
import { root } from "../support/paths.mjs";
import { LAPTOP, button, clock, keys, node, openSession, part, playStep, says, settled } from "../support/session.mjs";

const [CLUSTER] = readFileSync(`${root}tracks/src/demo/new_demo.toml`, "utf8").split("\n[[buttons]]");
const step = (ms) => `\n[[steps]]\nstop_at = "${ms} ms"\nresult = "The sentence of ${ms}."\n`;
const SETTINGS = CLUSTER + step(5) + step(40);

async function openEditor({ page, open }) {
  await openSession({ page, open }, "#/make");
  await setProgram(page, SETTINGS);
  await page.locator("[data-test=maker][data-current=true]").waitFor();
  await says(page, "guide", "Step 1 of 2").then(() => settled(page));
}

test("an edit that changes the picture of a later step gets a warning, until the author has checked it", async ({ page, open }) => {
  await openEditor({ page, open });
  await page.locator("[data-checked-steps='2']").waitFor({ state: "attached" });
  // The first messages leave at 25 ms, so only the second step can differ.
  const slow = `latency_ms = [30, 30]\n${SETTINGS}`;
  await setProgram(page, slow);
  await expect(part(page, "changed-step")).toHaveText([/changed the picture of step 2/]);
  await setProgram(page, SETTINGS);
  await expect(part(page, "changed-step")).toHaveCount(0);
  await setProgram(page, slow);
  await button(part(page, "changed-step"), "Show").click();
  await says(page, "step-result", "The sentence of 40.");
  await button(page, "The sentence still fits").click();
  await expect(part(page, "changed-step")).toHaveCount(0);
}, LAPTOP);

test("a step moves to the preview's moment, and Publish has its small figure and the GIF", async ({ page, open }) => {
  await openEditor({ page, open });
  await button(page, "Sentences").click();
  const steps = part(page, "sentences").getByRole("listitem");
  await button(steps.nth(1), "Show").click();
  await says(page, "step-result", "The sentence of 40.");
  while ((await clock(page)) <= 40) await keys(page, "ArrowRight").then(() => settled(page));
  const moment = await clock(page);
  await button(steps.nth(0), "Move to the preview's moment").click();
  await expect(steps.nth(1)).toContainText(`Step 2, at ${moment}`);
  await says(page, "step-result", "The sentence of 5.");
  await button(page, "Publish").click();
  await part(page, "publish").getByText("Small figures").click();
  await says(page, "publish", 'controls="play" steps="2"');
  await expect(button(page, "Save the steps as GIF")).toBeVisible();
}, LAPTOP);

const newSentence = (page) => page.getByLabel("What should the reader see there?");

test("a crash at the end of the last step and a sentence with braces become one step", async ({ page, open }) => {
  await openEditor({ page, open });
  await button(page, "Sentences").click();
  const steps = part(page, "sentences").getByRole("listitem");
  await button(steps.nth(1), "Show").click();
  await says(page, "step-result", "The sentence of 40.");
  await keys(page, "2", "c").then(() => settled(page));
  while ((await clock(page)) <= 40) await keys(page, "ArrowRight").then(() => settled(page));
  await newSentence(page).fill("POST /hooks/{id} misses {n2}.");
  await page.getByRole("button", { name: /^Add a step at/ }).click();
  await says(page, "step-result", "POST /hooks/{id} misses n2.");
  await node(page, "n2", "[data-status=crashed]").waitFor();
  await expect(steps).toHaveCount(3);
  await expect(page.getByLabel("Step 3, at")).toHaveValue("POST /hooks/{id} misses {n2}.");
  await expect(newSentence(page)).toHaveValue("");
  await button(page, "Publish").click();
  await says(page, "proof", "Every step reaches its goal.");
}, LAPTOP);

test("Publish refuses the stand-in texts of a recorded step, and names the program's own line", async ({ page, open }) => {
  await openSession({ page, open }, "#/make");
  await playStep(page);
  await keys(page, "2", "c").then(() => settled(page));
  await button(page, "Record as a step").click();
  await button(page, "Sentences").click();
  await page.getByLabel("Step 2", { exact: true }).fill("It is down.");
  await button(page, "Publish").click();
  await says(page, "publish", 'step 2 still says "Say what to look for."');
  await expect(button(page, "Publish it anyway")).toHaveCount(0);
  await page.keyboard.press("Escape");
  await page.getByLabel("Before step 2").fill("");
  await button(page, "Program").click();
  await page.locator("[data-test=editor]").getByText("import random").waitFor();
  await setProgram(page, "x = 1\ndef broken(:\n");
  await button(page, "Publish").click();
  await says(page, "proof", "line 2: SyntaxError");
}, LAPTOP);

test("sentences that are being typed survive another tab, a reload and a link, and an unfinished one stays private", async ({ page, open }) => {
  await openEditor({ page, open });
  await button(page, "Sentences").click();
  await newSentence(page).pressSequentially('Half a "thought" ');
  await button(page, "Program").click();
  await button(page, "Sentences").click();
  const edited = page.getByLabel("Step 1, at");
  await edited.fill("");
  await edited.pressSequentially("GET /{id} is ");
  await page.reload();
  await settled(page);
  await expect(edited).toHaveValue("GET /{id} is ");
  await expect(newSentence(page)).toHaveValue('Half a "thought" ');
  await newSentence(page).fill("A whole thought");
  await open("#/demos");
  await part(page, "demos").waitFor();
  await open("#/make");
  await expect(newSentence(page)).toHaveValue("A whole thought");
  expect(readFileSync(await download(page, "Save the file"), "utf8")).not.toContain("thought");
}, LAPTOP);
