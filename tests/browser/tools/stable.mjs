// Waits until a page of any kind is ready for its screenshot.

// Transitions and late layout need this much time after the last request.
const SETTLE_MS = 400;
const UNFINISHED = "#still, .boot, [data-test=poster], [data-settled=false]";

export async function waitUntilStable(page) {
  await page.waitForLoadState("networkidle");
  for (const frame of page.frames()) {
    const finished = frame.locator(UNFINISHED).first().waitFor({ state: "detached" });
    await finished.catch(() => console.log("     the page is still loading"));
  }
  await page.evaluate(() => document.fonts.ready);
  await page.waitForTimeout(SETTLE_MS);
}
