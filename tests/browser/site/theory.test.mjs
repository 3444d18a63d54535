// Tests the exercise "Is this history linearizable?", and the text below a demo.

import { assertAccessible } from "../support/accessibility.mjs";
import { expect, test } from "../support/harness.mjs";
import { LAPTOP, PHONE, button, link, openSession, part, says } from "../support/session.mjs";

// Points that work for each history, row by row, or null if none can.
const ANSWERS = [[55, 40], null, [65, 32, 40, 80], null, [78, 20, 90, 70], null, [48, 55, 66, 90, 60], null];

test.always("the checker accepts exactly the right answer to each history", async ({ page, open }) => {
  await open("#/course");
  await link(part(page, "theory"), "linearizable").click();
  for (const [index, points] of ANSWERS.entries()) {
    if (index > 0) await button(page, "Next history").click();
    await button(page, "Check my points").click();
    await page.locator("[data-wrong=true]").waitFor();
    await button(page, "No placement can work").click();
    await says(page, "history", points ? "Keep looking" : "Right. This history is not linearizable.");
    if (!points) continue;
    for (const [slider, point] of points.entries()) await page.getByRole("slider").nth(slider).fill(String(point));
    await button(page, "Check my points").click();
    await says(page, "history", "Right. Your points");
  }
  await expect(page.locator("html")).toHaveJSProperty("scrollWidth", PHONE.viewport.width);
  await assertAccessible(page);
}, PHONE);

test("a demo's text begins in view, and an embed leaves it out", async ({ page, open }) => {
  await openSession({ page, open }, "#/demo/flp");
  await expect(part(page, "demo-text")).toBeInViewport();
  await openSession({ page, open }, "#/demo/flp?view=embed");
  await expect(part(page, "demo-text")).toHaveCount(0);
}, LAPTOP);
