// Tests the overview page of a track.

import assert from "node:assert/strict";
import { assertAccessible } from "../support/accessibility.mjs";
import { tracks } from "../support/course.mjs";
import { test } from "../support/harness.mjs";
import { sample } from "../support/sample.mjs";
import { button, part } from "../support/session.mjs";

for (const track of sample(tracks, 4)) {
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

test("a track runs its demo, and links to the track that it builds on", async ({ page, open }) => {
  await open("#/03-gossip");
  await button(page, "Start the cluster").click();
  await page.locator(".stage .dot-request[d^=M]").waitFor();
  await page.locator(".track-start").getByRole("link", { name: "Messages" }).click();
  await page.locator("h1:focus", { hasText: "Messages" }).waitFor();
});

test("the pictures show an election and a split brain, and name the leaders that they show", async ({ page, open }) => {
  await open("#/06-elections");
  const frames = part(page, "picture").locator("figure");
  for (const [index, count] of [0, 0, 1, 1, 2, 1].entries()) {
    const frame = frames.nth(index).and(page.locator("[data-drawn=true]"));
    await frame.locator(count ? "[data-role=leader]" : "[data-role=candidate]").first().waitFor();
    const leaders = await frame.locator("[data-role=leader]").evaluateAll((all) => all.map((one) => one.dataset.process));
    assert.equal(leaders.length, count);
    for (const name of leaders) assert.match(await frame.locator("figcaption").innerText(), new RegExp(name));
  }
  await assertAccessible(page);
}, { colorScheme: "dark" });
