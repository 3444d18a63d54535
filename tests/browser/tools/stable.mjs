// Waits until a page of any kind is ready for its screenshot.

import { demoFrame } from "../support/host.mjs";

// Transitions and late layout need this much time after the last request.
const SETTLE_MS = 400;
const UNFINISHED = "#still, .boot, [data-test=poster], [data-settled=false]";

// A post loads its figures as the reader comes near them, so Playwright never calls its network idle.
async function waitForFirstFigure(page) {
  await page.locator("netsplit-demo").first().scrollIntoViewIfNeeded();
  await demoFrame(page);
}

export async function waitUntilStable(page) {
  const isPost = (await page.locator("netsplit-demo").count()) > 0;
  await (isPost ? waitForFirstFigure(page) : page.waitForLoadState("networkidle"));
  await page.locator(UNFINISHED).or(page.getByRole("status").filter({ hasText: /^Loading/ })).first().waitFor({ state: "detached" });
  // In the screenshot of a scrolled page, the header would stand in the middle.
  await page.evaluate(() => scrollTo(0, 0));
  await page.evaluate(() => document.fonts.ready);
  await page.waitForTimeout(SETTLE_MS);
}
