// Tests the overview page of each track.

import assert from "node:assert/strict";
import { tracks } from "./course.mjs";
import { test } from "./harness.mjs";

for (const track of tracks) {
  test(`${track}: its page lists tasks, mistakes, comparisons, interview questions and reading`, async ({ page, open }) => {
    await open(`#/${track}`);
    await page.locator(".track-part h2").last().waitFor();
    const titles = await page.locator(".track-part h2").allInnerTexts();
    assert.deepEqual(titles, ["Common mistakes", "Comparisons", "Interview questions", "Further reading"]);
    const first = page.locator("[data-test=track-questions] details").first();
    await first.locator("summary").click();
    assert.ok((await first.locator("p").innerText()).length > 100, "the question should have an answer");
    await page.locator("[data-test=track-tasks] a").first().click();
    await page.locator("[data-test=editor][data-state=ready]").waitFor();
    await page.locator(".crumb-track").click();
    await page.locator("[data-test=track-tasks]").waitFor();
  });
}

test("an unknown track shows a not-found message", async ({ page, open }) => {
  await open("#/99-nowhere");
  assert.match(await page.locator("[data-test=missing]").innerText(), /no track 99-nowhere/);
});
