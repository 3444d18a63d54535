// Tests presenter mode with keys only, on the smallest and the most common projector.

import assert from "node:assert/strict";
import { assertAccessible } from "../support/accessibility.mjs";
import { fromMenu, openTask, run } from "../support/course.mjs";
import { MOVING } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { demos, sample } from "../support/sample.mjs";
import { RAFT, button, clock, digest, node, openSession, part, phase, says, settled, type } from "../support/session.mjs";

const SVGA = { viewport: { width: 800, height: 600 } };
const FULL_HD = { viewport: { width: 1920, height: 1080 } };
const SLOWLY = "?view=present&speed=2000";

const playing = (page, value) => page.locator(`.presenter [data-playing=${value}]`).waitFor();

async function press(page, ...names) {
  for (const name of names) await type(page, name).then(() => settled(page));
}

// Sizes are in pixels of a screen that is 600 high.
function measure(presenter) {
  const size = (text) => (Number.parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM?.().a ?? 1) * 600) / innerHeight;
  return {
    text: size(presenter.querySelector(".cluster-caption")),
    labels: Math.min(...[...presenter.querySelectorAll(".glyph text")].map(size)),
    data: Math.min(...[...presenter.querySelectorAll(".d-label")].map(size)),
    overflow: presenter.scrollHeight - innerHeight + presenter.scrollWidth - innerWidth,
  };
}

const assertReadable = (page) =>
  expect(async () => {
    const sizes = await part(page, "presenter").evaluate(measure);
    assert.ok(sizes.text >= 26.6 && sizes.labels >= 16 && sizes.labels < Infinity && sizes.overflow === 0, JSON.stringify(sizes));
    // A picture may have no labels yet.
    assert.ok(sizes.data >= 16, JSON.stringify(sizes));
  }).toPass();

for (const slug of sample(demos, 4, "demos/")) {
  test.always(`Page Down leads through ${slug}, readably at 800x600`, async ({ page, open }) => {
    await openSession({ page, open }, `#/demo/${slug}${SLOWLY}`);
    await says(page, "progress", "Step 1 of");
    while (await part(page, "progress").innerText()) {
      await expect(part(page, "caption")).not.toHaveText(/^$|\(unknown\)|\*\*|This step d/);
      await assertReadable(page);
      await press(page, "PageDown");
    }
  }, SVGA);
}

test("a 4:3 screen shows the cluster beside its data, and a button or V gives one of them all the room", async ({ page, open }) => {
  await openSession({ page, open }, `#/demo/raft-log${SLOWLY}&step=4`);
  const arena = part(page, "arena");
  const picture = part(page, "run-picture");
  await expect(arena).toHaveCSS("opacity", "1");
  await expect(arena).toContainText(/partition.*leader/);
  await expect(picture.locator(".d-label").first()).toBeVisible();
  expect((await picture.boundingBox()).x).toBeGreaterThanOrEqual((await arena.boundingBox()).width);
  await assertReadable(page);
  await button(page, "Cluster only").click();
  await expect(picture).toBeHidden();
  await expect(arena).toHaveCSS("width", "800px");
  await press(page, "v");
  await expect(picture).toHaveCSS("width", "800px");
  await expect(arena).toHaveCSS("opacity", "0");
  await button(page, "Show both").click();
  await expect(arena).toHaveCSS("opacity", "1");
}, SVGA);

test("the room predicts before the answer appears, unless questions are off", async ({ page, open }) => {
  await openSession({ page, open }, `${RAFT}${SLOWLY}&step=2`);
  const [start, answer] = [await digest(page), page.locator(".slide-choice.is-right")];
  await says(page, "caption", /keeps sending heartbeats.*What happens\?\s*They wait .*They elect/);
  await press(page, "PageDown").then(() => playing(page, true));
  await expect(answer).toHaveCount(0);
  await press(page, "PageDown").then(() => expect(answer).toHaveText("They elect a new leader"));
  await says(page, "caption", /What happens\?.*The heartbeats stopped/);
  await assertReadable(page).then(() => assertAccessible(page));
  await press(page, "PageUp");
  assert.equal(await digest(page), start);
  await press(page, "q").then(() => expect(page.locator(".slide-choice")).toHaveCount(0));
  await press(page, "ArrowRight").then(() => playing(page, true));
  await press(page, "Home").then(() => says(page, "progress", "Step 1 of 6, no questions"));
}, FULL_HD);

test("keys crash nodes, pause, blank the screen, open menus and lead back to the page", async ({ page, open }) => {
  await openSession({ page, open }, `${RAFT}?step=2&speed=2000`);
  await button(page, "Present").press("Enter");
  await playing(page, false);
  await press(page, "4").then(() => node(page, "n4", "[data-status=crashed]").waitFor());
  await press(page, "9", "4").then(() => node(page, "n4", "[data-status=running]").waitFor());
  await press(page, "Space").then(() => playing(page, false));
  await press(page, "Space", ".").then(() => playing(page, false));
  await expect.poll(() => page.locator(".is-black").boundingBox()).toEqual({ x: 0, y: 0, ...SVGA.viewport });
  await press(page, "PageDown").then(() => says(page, "caption", "n4 restarted"));
  await press(page, "f").then(() => page.locator(":fullscreen .arena").waitFor());
  await press(page, "a", "Escape", "s", "Enter").then(() => page.locator(".presenter .arena-wall-name").waitFor());
  await press(page, "s", "Escape").then(() => part(page, "action-dialog").waitFor({ state: "detached" }));
  await press(page, "F5").then(() => page.locator(":fullscreen").waitFor());
  await press(page, "f").then(() => page.locator(":fullscreen").waitFor({ state: "detached" }));
  await press(page, "?").then(() => assertAccessible(page));
  const shown = await digest(page);
  await press(page, "Escape", "+", "Escape");
  await page.locator("button:focus", { hasText: "Present" }).waitFor();
  await phase(page, 2, "ready");
  assert.equal(await digest(page), shown);
  await expect(page.getByLabel("Speed")).toHaveValue("1000");
}, { ...SVGA, colorScheme: "dark" });

test("a task's run plays from its start to its failure, also after the screen has changed", async ({ page, open }) => {
  await openTask(page, open, "03-gossip/flood?speed=1");
  await run(page);
  await fromMenu(page, "Present");
  await page.setViewportSize(SVGA.viewport);
  await says(page, "caption", "Page Down plays");
  await type(page, "PageDown").then(() => says(page, "caption", /Check "everywhere" failed/));
  await assertReadable(page).then(() => assertAccessible(page));
  await press(page, "2").then(() => node(page, "n2", "[data-status=crashed]").waitFor());
  await press(page, "u").then(() => says(page, "caption", /Check "everywhere" failed/));
  await type(page, "PageUp").then(() => says(page, "caption", "Page Down plays"));
  await expect.poll(() => clock(page)).toBe(0);
  await type(page, "Escape");
  await page.locator("[data-test=more-button]:focus").waitFor();
}, { ...FULL_HD, ...MOVING });

test("the menu has the demo's own buttons", async ({ page, open }) => {
  await openSession({ page, open }, `${RAFT}${SLOWLY}&step=2`);
  await press(page, "a");
  await page.getByRole("menuitem", { name: "Crash the leader" }).press("Enter");
  await page.locator(".presenter [data-status=crashed]").waitFor();
}, SVGA);
