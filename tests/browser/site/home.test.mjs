// Tests the home page: its cluster that runs by itself, its few lines of Python, and its chapters.

import { assertAccessible } from "../support/accessibility.mjs";
import { toml } from "../support/course.mjs";
import { holdDownloads } from "../support/delays.mjs";
import { MOVING } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { demos } from "../support/sample.mjs";
import { LAPTOP, PHONE, button, leader, link, openSession, part, phase, says } from "../support/session.mjs";
import { storeRecords } from "../support/work.mjs";

const SOLVED = { seeds: 3, tried: true };
const LOW_WINDOW = { viewport: { width: 1366, height: 650 } };

test.always("the home page's cluster runs by itself, replaces its leader, and loads little", async ({ page, open }) => {
  const files = [];
  page.on("request", (request) => files.push(request.url()));
  await open();
  await expect(part(page, "cluster")).toHaveAttribute("data-playing", "true");
  await expect.poll(() => page.evaluate(() => document.activeElement.tagName)).toBe("BODY");
  const first = page.locator(`.hero-demo [data-process=${await leader(page).getAttribute("data-process")}]`);
  await button(page, "Crash the leader").click();
  await expect(first).toHaveAttribute("data-status", "crashed");
  await leader(page).waitFor();
  await expect(first).not.toHaveAttribute("data-status", "crashed");
  await page.getByRole("link", { name: "Demos", exact: true }).click();
  await page.locator("h1:focus", { hasText: "Demos" }).waitFor();
  await page.locator(".demo-card").nth(demos.length).waitFor();
  await page.locator(".demo-card").first().click();
  await phase(page, 1, "ready");
  expect(files.filter((url) => /netsplit-(live-)?worker|editor\.js|packs\/.*\d\d-/.test(url))).toEqual([]);
  expect(files.filter((url) => url.includes("home-worker_bg"))).toHaveLength(1);
  await expect.poll(() => page.workers().length).toBe(1);
}, { ...MOVING, ...LOW_WINDOW });

test("a crash that is pressed before the simulator has arrived hits the leader", async ({ page, open }) => {
  const release = await holdDownloads(page, /home-worker_bg/);
  await open();
  await button(page, "Crash the leader").click();
  release();
  await expect(page.locator(".hero-demo [data-status=crashed]")).toHaveCount(1);
}, LOW_WINDOW);

test("with reduced motion the cluster waits, and one button splits and heals its network", async ({ page, open }) => {
  await openSession({ page, open }, "#/");
  await expect(leader(page)).toHaveCount(1);
  await expect(part(page, "cluster")).toHaveAttribute("data-playing", "false");
  await button(page, "Split the network").click();
  await expect(button(page, "Heal the network")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(button(page, "Split the network")).toBeFocused();
}, LOW_WINDOW);

test("eight lines of Python spread a rumor from a recording, which the reader can pause", async ({ page, site, open }) => {
  await open();
  const rumor = part(page, "rumor");
  await rumor.scrollIntoViewIfNeeded();
  expect((await page.locator(".rumor code").textContent()).split("\n")).toHaveLength(8);
  const informed = rumor.locator(".glyph.d-color-1");
  await expect.poll(() => informed.count()).toBeGreaterThan(8);
  await expect.poll(() => informed.count()).toBeLessThan(8);
  await button(rumor, "Pause").click();
  await expect(button(rumor, "Play")).toBeVisible();
  expect(site.requests).not.toContain("/netsplit-worker_bg.wasm");
  await assertAccessible(page);
}, { ...MOVING, ...PHONE });

test("a chapter leads to its first open step on the path, and is marked when it is done", async ({ page, open }) => {
  const steps = toml("path").tasks;
  await open();
  await storeRecords(page, Object.fromEntries(steps.slice(0, 7).map((id) => [`progress:${id}`, SOLVED])));
  await page.reload();
  await expect(page.locator(".chapter.is-done")).toHaveText([/6 of 6 steps done/]);
  await says(page, "path-count", `7 of ${steps.length} steps done`);
  await expect(link(page, "Try a puzzle")).toBeVisible();
  await link(page, /^1 of 3 steps done/).click();
  await expect(page.locator(".crumb-task .numeric")).toHaveText(`Short path, 8 of ${steps.length}`);
}, LAPTOP);
