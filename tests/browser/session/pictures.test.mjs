// Tests the pictures of data in live sessions, and the thumbnails in the list of demos.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { assertAccessible } from "../support/accessibility.mjs";
import { labelProblems, runPicture } from "../support/drawing.mjs";
import { MOVING } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { demos } from "../support/sample.mjs";
import { LAPTOP, button, centre, keys, leader, node, openSession, part, playStep, replayWith, settled } from "../support/session.mjs";

const drawing = (picture) => `from sim import every, node
ticks = []
every(1000, lambda: ticks.insert(0, f"{node.id}.{len(ticks)}"))
@node.view
def view():
    return {"picture": ${picture}}
`;

async function openWith({ page, open }, picture) {
  await openSession({ page, open }, "#/sandbox?start=own");
  await expect(part(page, "run-picture")).toHaveCount(0);
  await replayWith(page, drawing(picture));
  await keys(page, "End");
  await settled(page);
}

test("a view's picture follows the clock and an undone crash, as shapes, text and a file", async ({ page, open }) => {
  await openWith({ page, open }, `{"kind": "cells", "title": "Ticks", "rows": {node.id: ticks}}`);
  await expect(runPicture(page)).toContainText("n3.0");
  await expect(node(page, "n1")).not.toContainText("picture");
  const before = await runPicture(page).getAttribute("aria-label");
  await keys(page, "2", "c");
  await expect(runPicture(page)).toHaveAttribute("aria-label", /n2.*down/);
  await button(page, "Undo").click();
  await expect(runPicture(page)).toHaveAttribute("aria-label", before);
  await button(page, "As text").click();
  await expect(part(page, "cluster-text")).toContainText("n3.0");
  await assertAccessible(page, ".cluster");
  await button(page, "Embed").click();
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Save as SVG").click()]);
  assert.match(await readFile(await download.path(), "utf8"), />n3\.0</);
  await page.keyboard.press("Escape");
  await keys(page, "Home");
  await expect(part(page, "run-picture")).not.toContainText("n3.0");
}, LAPTOP);

test("a row takes the state of the process that it names, and not of the one that draws it", async ({ page, open }) => {
  await openWith({ page, open }, `{"kind": "cells", "rows": {"n2": ticks}} if node.id == "n1" else None`);
  await keys(page, "2", "p");
  await expect(runPicture(page)).toHaveAttribute("aria-label", /n2 \(paused\)/);
  await button(page, "Undo").click();
  await keys(page, "1", "c");
  await expect(runPicture(page)).toHaveAttribute("aria-label", /n2: .*n1 is down\. This is what it last knew\./s);
}, LAPTOP);

test("an item glides to its new place", async ({ page, open }) => {
  await openWith({ page, open }, `{"kind": "cells", "rows": {node.id: ticks + [node.id + " last"]}}`);
  await keys(page, "Home");
  await page.getByRole("slider", { name: "Simulated time" }).fill("10");
  await expect(runPicture(page)).toContainText("n1 last");
  await page.evaluate(() => addEventListener("transitionrun", ({ target }) => target.setAttribute("data-glided", "")));
  await keys(page, "End");
  await runPicture(page).locator("[data-glided]:not(.drawing-content)", { hasText: "n1 last" }).waitFor();
}, { ...LAPTOP, ...MOVING });

test("nodes keep their places, whatever their order on a ring is", async ({ page, open }) => {
  await openWith({ page, open }, `{"kind": "ring", "size": 100, "nodes": [{"label": node.id, "at": 40 - int(node.id[1]) * 10}]}`);
  await expect(runPicture(page)).toContainText("n3");
  const [n1, n2, n3] = [await centre(page, "n1"), await centre(page, "n2"), await centre(page, "n3")];
  assert.ok(n1.y < n2.y && n3.x < n1.x && n1.x < n2.x, JSON.stringify([n1, n2, n3]));
}, LAPTOP);

test("the list of demos has topics and readable thumbnails, and simulates nothing", async ({ page, open }) => {
  await open("#/demos");
  const storage = page.locator("section", { has: page.getByRole("heading", { name: "Storage engines" }) });
  await expect(storage.locator("a[href$='/b-tree'] svg text").first()).toBeVisible();
  await expect(page.locator(".demo-thumbnail svg")).toHaveCount(demos.length);
  assert.deepEqual(await labelProblems(page, page.locator(".demo-thumbnail svg")), []);
  await expect.poll(() => page.workers().length).toBe(0);
}, LAPTOP);

test("a picture that starts alone is saved alone, and the switch leads to the arena", async ({ page, open }) => {
  await openSession({ page, open }, "#/demo/consistent-hashing?step=3");
  await expect(part(page, "arena")).toHaveCSS("opacity", "0");
  await button(page, "Embed").click();
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Save as SVG").click()]);
  // These are the file's root, the scene above the caption, and the picture.
  expect((await readFile(await download.path(), "utf8")).match(/<svg/g)).toHaveLength(3);
  await page.keyboard.press("Escape");
  await button(page, "Show both").click();
  await expect(part(page, "arena")).toHaveCSS("opacity", "1");
}, LAPTOP);

test("in a partition, both leaders show their terms, and a line leads from the waiting client", async ({ page, open }) => {
  await openSession({ page, open }, "#/demo/raft-log?step=4");
  await playStep(page);
  await expect(leader(page)).toHaveText([/term 1/, /term 2/]);
  await expect(page.locator(".arena .arena-request")).toHaveAttribute("d", /^M[^M]+$/);
}, LAPTOP);
