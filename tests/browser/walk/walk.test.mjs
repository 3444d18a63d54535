// Walks over the page at random, to find faults that need several features at once. CONTRIBUTING.md describes the variables.

import { writeFileSync } from "node:fs";
import { expect, test } from "../support/harness.mjs";
import { isQuick } from "../support/sample.mjs";
import { CLIPBOARD, LAPTOP } from "../support/session.mjs";
import { TOUR, moveAtRandom, wait } from "./moves.mjs";
import { PLACES } from "./places.mjs";
import { Walker } from "./walker.mjs";

// These walks depend on timing, so the quick tier has none.
const places = process.env.WALK_PLACE?.split(",") ?? (isQuick ? [] : Object.keys(PLACES));
const seeds = process.env.WALK_SEED?.split(",") ?? ["1"];
const stepCount = Number(process.env.WALK_STEPS ?? 100);
if (!(stepCount > 0)) throw new Error("WALK_STEPS must be a number above 0.");

const OPTIONS = { ...CLIPBOARD, ...LAPTOP };
// With a longer wait, a notice that covers a control could go away unseen.
const GRACE_MS = 5_000;

async function walk(walker, testInfo, command, takeSteps) {
  const listSteps = () => walker.steps.map((step, index) => `${index + 1}. ${step}\n`).join("");
  try {
    await walker.start();
    await takeSteps();
  } catch (error) {
    const picture = testInfo.outputPath("last-step.png");
    console.log(`${listSteps()}The last step failed at ${walker.page.url()}\nScreenshot: ${picture}\nTo repeat the walk: ${command}`);
    // A page that has crashed gives no screenshot.
    await walker.probe("showPixels").then(() => walker.page.screenshot({ path: picture })).catch((reason) => console.log(reason.message));
    throw error;
  } finally {
    writeFileSync(testInfo.outputPath("steps.txt"), listSteps());
  }
}

test("a fixed walk replaces a program in each way, and loses none", async ({ page, site, problems }, testInfo) => {
  const walker = new Walker({ page, site, problems }, { place: "task", seed: 1, isSteady: true });
  await walk(walker, testInfo, './dev browser "a fixed walk"', async () => {
    for (const move of TOUR) await move(walker);
    // A move gives up if it can't find its control, as after a change of a label.
    expect(walker.steps.join()).toMatch(/paste.*Reset code.*backup.*type.*Replace my code.*paste.*link.*Use this version/);
  });
}, OPTIONS);

for (const seed of seeds) {
  for (const place of places) {
    test(`a random walk from ${place} with seed ${seed} breaks no rule`, async ({ page, site, problems }, testInfo) => {
      const walker = new Walker({ page, site, problems }, { place, seed, graceMs: GRACE_MS });
      const command = `WALK_PLACE=${place} WALK_SEED=${seed} WALK_STEPS=${stepCount} ./dev browser "a random walk"`;
      await walk(walker, testInfo, command, async () => {
        while (walker.steps.length < stepCount) await moveAtRandom(walker);
        await wait(walker);
      });
    }, OPTIONS);
  }
}
