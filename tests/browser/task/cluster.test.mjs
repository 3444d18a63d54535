// Tests the cluster view of a task's run: its clock, its selection, and its accessibility.

import assert from "node:assert/strict";
import { AxeBuilder } from "@axe-core/playwright";
import { eventCount, prepareRally } from "../support/rally.mjs";
import { checks, openTask, program, run, setProgram, showTab } from "../support/course.mjs";
import { test } from "../support/harness.mjs";

const FLOOD = "03-gossip/flood";
const STILL = { reducedMotion: "reduce" };

const part = (page, name) => page.locator(`[data-test=${name}]`);
const button = (page, name) => page.getByRole("button", { name, exact: true });
const waitForCaption = (page, hasText) => part(page, "caption").filter({ hasText }).waitFor();
const waitForPlaying = (page, isPlaying) => page.locator(`[data-playing=${isPlaying}]`).waitFor({ state: "attached" });

async function clockAfterFrames(page, frames = 3) {
  await page.evaluate(async (frames) => {
    for (let frame = 0; frame < frames; frame += 1) await new Promise(requestAnimationFrame);
  }, frames);
  return Number(await part(page, "clock").getAttribute("data-ms"));
}

async function watch({ page, open }, task, name) {
  await openTask(page, open, task);
  await setProgram(page, program(task, name));
  await run(page);
  return part(page, "stage");
}

test("a failed run plays up to its failure, and the check leads back there", async ({ page, open }) => {
  const stage = await watch({ page, open }, FLOOD, "starter");
  await waitForCaption(page, /Check "everywhere" failed/);
  await waitForPlaying(page, false);
  const failedAt = await clockAfterFrames(page);
  const { reason } = (await checks(page)).find((row) => row.outcome === "fail");
  await waitForCaption(page, reason.slice(0, 40));
  await stage.press("Home");
  assert.equal(await clockAfterFrames(page), 0);
  await page.locator("[data-check][data-outcome=fail] button").first().click();
  assert.equal(await clockAfterFrames(page), failedAt);
});

test("the cluster and the table share the selected event", async ({ page, open }) => {
  const stage = await watch({ page, open }, FLOOD, "solution");
  for (const key of ["Home", "ArrowRight", "ArrowRight"]) await stage.press(key);
  await clockAfterFrames(page);
  const sentence = await part(page, "caption").innerText();
  await showTab(page, "Events");
  assert.equal(await page.locator(".event.is-selected .event-description").innerText(), sentence);
  const row = page.locator(".event-description", { hasText: "c1 → n3" }).first();
  const other = await row.innerText();
  await row.click();
  await showTab(page, "Cluster");
  await waitForCaption(page, other);
});

test("nodes show their variables, and a grid is no fault", async ({ page, open }) => {
  const stage = await watch({ page, open }, FLOOD, "solution");
  for (const key of ["Home", ...Array(6).fill("ArrowRight")]) await stage.press(key);
  await stage.locator("[data-process=n3]", { hasText: "values 0" }).waitFor();
  await stage.press("End");
  await button(page, "As text").click();
  await page.getByRole("row", { name: /n3 running, values [1-9]\d*, linked to n2$/ }).waitFor();
  await showTab(page, "Timeline");
  assert.match(await part(page, "shape").innerText(), /n1–n2, n1–n4, n2–n3/);
  assert.equal(await page.locator(".scene .fault, .scene .shade").count(), 0);
});

test("the clock stops at a key moment and says why", async ({ page, open }) => {
  const stage = await watch({ page, open }, "01-messages/storm", "solution");
  await stage.press("Home");
  await page.getByLabel("Speed").selectOption("real time");
  do {
    await stage.press("Space");
    await clockAfterFrames(page);
    await waitForPlaying(page, false);
  } while (!(await stage.locator("[data-status=crashed]").count()));
  await waitForCaption(page, /crashed\./);
  await stage.press("PageDown");
  await stage.press("PageUp");
  await waitForCaption(page, /crashed\./);
});

for (const gesture of ["click", "tap"]) {
  test(`a ${gesture} shows a node's variables and a message's content`, async ({ page, open }) => {
    const stage = await watch({ page, open }, FLOOD, "solution");
    await stage.press("ArrowRight");
    await stage.locator(".dot-request")[gesture]({ force: true });
    await part(page, "event-body").filter({ hasText: "topology" }).waitFor();
    await stage.press("End");
    await stage.locator("[data-process=n3]")[gesture]();
    await page.locator("[data-test=variables] details[open]", { hasText: /n3.*values/ }).waitFor();
  }, { ...STILL, hasTouch: true });
}

test("with reduced motion, nothing plays by itself and messages are arrows", async ({ page, open }) => {
  const stage = await watch({ page, open }, FLOOD, "solution");
  await waitForCaption(page, "Press Play");
  await button(page, "Next event").click();
  await stage.locator(".dot-arrowhead").waitFor();
}, STILL);

test("the clock stands still while the cluster is out of sight", async ({ page, open }) => {
  await watch({ page, open }, FLOOD, "solution");
  await page.setViewportSize({ width: 390, height: 844 });
  await button(page, "Code").click();
  await waitForPlaying(page, true);
  const hiddenAt = await clockAfterFrames(page, 10);
  assert.equal(await clockAfterFrames(page, 30), hiddenAt);
  await button(page, "Results").click();
  await page.locator(`[data-test=clock]:not([data-ms="${hiddenAt}"])`).waitFor();
});

test("a long run arrives whole and shows all messages under way", async ({ page, open }) => {
  await prepareRally(page, open, 4);
  await run(page);
  await page.getByRole("slider").fill("600");
  await page.waitForFunction(() => document.querySelector("[data-dots]").dataset.dots >= 100);
  const events = await eventCount(page);
  await showTab(page, "Details");
  assert.ok(events > 10_000);
  assert.match((await part(page, "statistics").innerText()).replace(/\s/g, ""), new RegExp(`Events${events}M`));
});

test("the cluster fits from 390 to 1920 px, beside the program if there is room", async ({ page, open }) => {
  await watch({ page, open }, FLOOD, "starter");
  for (const width of [390, 820, 1024, 1280, 1920]) {
    await page.setViewportSize({ width, height: 800 });
    const speed = await page.getByLabel("Speed").boundingBox();
    assert.ok(speed.x + speed.width <= width, `the controls overflow at ${width} px`);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width);
    if (width < 1280) continue;
    const [editor, cluster] = [await part(page, "editor").boundingBox(), await part(page, "cluster").boundingBox()];
    assert.ok(cluster.x > editor.x + editor.width && cluster.y + cluster.height < 800, `at ${width} px`);
  }
}, STILL);

for (const colours of [{ colorScheme: "light" }, { colorScheme: "dark" }, { forcedColors: "active" }]) {
  test(`axe finds nothing with ${JSON.stringify(colours)}`, async ({ page, open }) => {
    await watch({ page, open }, FLOOD, "starter");
    await page.locator("[data-check][data-outcome=fail] button").first().click();
    for (const name of ["Legend", "As text"]) await button(page, name).click();
    for (const tab of ["Cluster", "Timeline", "Events", "Details"]) {
      await showTab(page, tab);
      const { violations } = await new AxeBuilder({ page }).include(".run-view").setLegacyMode().analyze();
      assert.deepEqual(violations.map(({ id, nodes }) => `${tab}: ${id} at ${nodes[0].target}`), []);
    }
  }, { ...STILL, ...colours });
}
