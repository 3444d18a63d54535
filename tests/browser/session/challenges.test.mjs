// Tests challenges as a player meets them: by touch, by keyboard, in an embed, on a projector, and through a link.

import { readFileSync } from "node:fs";
import { assertAccessible } from "../support/accessibility.mjs";
import { dayPhase, runDay, slotButton, swap } from "../support/challenge.mjs";
import { toml } from "../support/course.mjs";
import { holdDownloads } from "../support/delays.mjs";
import { choose, download, unzip } from "../support/files.mjs";
import { temporaryFolder } from "../support/folders.mjs";
import { MOVING, rendered } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { ARTICLE, element, frameOf } from "../support/host.mjs";
import { root } from "../support/paths.mjs";
import { challenges, sample } from "../support/sample.mjs";
import { PHONE, SMALL_LAPTOP, WHOLE, button, link, part, says } from "../support/session.mjs";
import { loadBackup, saveBackup } from "../support/work.mjs";

const FIRST = "#/demo/big-sale";
const SHORT_PHONE = { ...PHONE, viewport: { width: 390, height: 664 } };
const simulators = (site) => site.requests.filter((path) => path === "/netsplit-worker_bg.wasm");
const golden = (slug) => readFileSync(`${root}tests/data/golden/challenges/${slug}.txt`, "utf8");
const boxes = (page) => page.locator("#app .challenge-grid > :not(header, .challenge-note, .challenge-tried)").evaluateAll((all) => all.map((box) => box.getBoundingClientRect().toJSON()));

test.always("from the home page, a player loses to the tempting cache, reads why, and wins", async ({ page, open }) => {
  await open();
  await link(page, "Try this challenge").tap();
  await runDay(page);
  await says(page, "story", /waits at the database behind \d+ others/);
  await swap(page, "cache", "Expires after 1 s");
  await says(page, "note", "saw an old price");
  await expect(page.locator(".story-number")).toHaveText(["1", "2", "3"]);
  await expect(page.locator(".story-value")).toHaveText(["$40", "$50"]);
  await expect(part(page, "goals").getByRole("listitem")).toContainText(["missed", "met", "met", "met"]);
  await assertAccessible(page);
  await button(page, "Hint").tap();
  await says(page, "note", "Must each of them go all the way");
  await swap(page, "cache", "Cleared on write");
  await says(page, "note", /You win!.*The price: Your whole shop/);
  await expect(link(page, "Build this module yourself")).toHaveAttribute("href", /10-caches\/write-through/);
  await expect(link(page, "Next challenge")).toHaveAttribute("href", /pay-once/);
  await link(page, "Play").tap();
  await expect(page.locator(".demo-card.is-done")).toHaveText([/The big sale/]);
}, SHORT_PHONE);

for (const slug of sample(challenges, challenges.length, "demos/")) {
  test(`${slug} has the results of the command line, and its loss fits a laptop`, async ({ page, open }) => {
    const { start, tempting, slots } = toml(`demos/challenges/${slug}`).challenge;
    const design = slots.map(({ name }) => tempting[name] ?? start[name]).join(".");
    const [, values, title] = golden(slug).match(new RegExp(`^${design} loses: (.*)\n +(.*), like`, "m"));
    await open(`#/demo/${slug}?design=${design}`);
    await runDay(page);
    await expect(part(page, "goals").locator("b")).toHaveText(values.split(", "));
    await expect(part(page, "note").getByRole("heading")).toHaveText(title);
    await expect(part(page, "story").getByRole("listitem").last()).toBeInViewport(WHOLE);
    await expect(button(page, "Run again")).toBeInViewport(WHOLE);
    const isCutOff = (labels) => labels.some((label) => label.scrollWidth > label.clientWidth);
    expect(await page.locator(".challenge-slot > button :is(b, small), .goal-text").evaluateAll(isCutOff)).toBe(false);
    await open(`#/demo/${slug}?design=${golden(slug).match(/^(\S+) wins/m)[1]}`);
    await runDay(page);
    await says(page, "note", "This design wins.");
  }, SMALL_LAPTOP);
}

test("the first day plays from its recording while Python loads, and a swap waits for it", async ({ page, site, open }) => {
  const release = await holdDownloads(page, /netsplit-worker_bg/);
  await open(FIRST);
  expect(simulators(site)).toEqual([]);
  await dayPhase(page, "idle");
  const before = await boxes(page);
  await button(page, "Run the day").click();
  await expect(page.locator("[data-name=database1].is-overloaded")).toContainText(/\d+ waiting/);
  expect(Number(await page.locator(".arena-motion").getAttribute("data-dots"))).toBeGreaterThan(20);
  await button(page, "Skip").click();
  await says(page, "note", "wasn't served");
  expect(await boxes(page)).toEqual(before);
  await swap(page, "servers", "Four");
  await says(page, "note", "Loading the simulator");
  await expect(page.locator("[data-shape=server]")).toHaveCount(4);
  release();
  await dayPhase(page, "playing");
  await swap(page, "database", "Big machine");
  await says(page, "note", "This design costs 10 coins, and you have 6.");
  await expect(part(page, "tried").getByRole("button")).toHaveText([/Four · None · Big machine, 3 of 4 goals met/, /Two · None · Single/]);
}, { ...SMALL_LAPTOP, ...MOVING });

test("if the simulator doesn't arrive, the note says so, and the day runs at the next try", async ({ page, open, expectProblem }) => {
  expectProblem(/Failed to load resource|ERR_FAILED/);
  await page.route(/netsplit-worker_bg/, (route) => route.abort());
  await open(`${FIRST}?design=two.cleared.single`);
  await button(page, "Run the day").click();
  await says(page, "note", "Couldn't run this day.");
  await page.unroute(/netsplit-worker_bg/);
  await button(page, "Try again").click();
  await says(page, "note", "This design wins.");
});

test("the keyboard swaps a module, shows its code, and moves through the day", async ({ page, open }) => {
  await open(FIRST);
  await slotButton(page, "cache").press("Enter");
  await expect(page.getByRole("menuitemradio", { checked: true })).toBeFocused();
  await assertAccessible(page);
  for (const key of ["ArrowDown", "ArrowDown", "Enter"]) await page.keyboard.press(key);
  await expect(slotButton(page, "cache")).toBeFocused();
  await says(page, "note", "saw an old price");
  for (const key of ["Enter", "End", "Enter"]) await page.keyboard.press(key);
  await says(page, "module-code", /expiring_cache\(ttl_ms=1000\).*def expiring_cache/s);
  await page.keyboard.press("Escape");
  await expect(slotButton(page, "cache")).toBeFocused();
  await page.getByRole("slider", { name: "Time of the day" }).press("Home");
  await expect(page.getByRole("slider")).toHaveAttribute("aria-valuetext", "0.00 s");
  await expect(page.locator(".story-number")).toHaveCount(0);
});

test("a link carries the design, but wins nothing for its reader", async ({ page, open }) => {
  await open(FIRST);
  await swap(page, "cache", "Cleared on write");
  await says(page, "note", "You win!");
  await expect(page).toHaveURL(/design=two.cleared.single/);
  await page.evaluate(() => [localStorage, sessionStorage].forEach((storage) => storage.clear()));
  await page.reload();
  await says(page, "note", "This design wins.");
  await says(page, "uncounted", "it doesn't count");
  await open("#/challenges");
  await expect(page.locator(".demo-card:not(.is-done)")).toHaveCount(challenges.length);
  await page.goBack();
  await expect(slotButton(page, "cache")).toContainText("Cleared on write");
  // The page writes its design into the address just after it has drawn it.
  await rendered(page);
  await open(`${FIRST}?design=two.cleared`);
  await says(page, "note", "The design in this link doesn't fit");
  await expect(slotButton(page, "cache")).toContainText("None");
});

test("a backup keeps the wins", async ({ page, open }) => {
  await open(FIRST);
  await swap(page, "cache", "Cleared on write");
  await says(page, "note", "You win!");
  await link(page, "Netsplit").click();
  await says(page, "home-challenge", "Pay once");
  const backup = await saveBackup(page);
  await page.evaluate(() => localStorage.clear());
  await open("#/challenges");
  await page.reload();
  await loadBackup(page, JSON.stringify(backup));
  await expect(page.locator(".demo-card.is-done")).toHaveText([/The big sale/]);
  await link(page, "Puzzles").click();
  await says(page, "puzzles", "Charged twice");
});

test("on a projector, a clicker runs the day, a digit swaps a module, and Escape keeps it", async ({ page, open }) => {
  await open(FIRST);
  await button(page, "Present").click();
  await expect(part(page, "presenter")).toBeVisible();
  await page.keyboard.press("PageDown");
  await says(page, "note", "wasn't served");
  await page.keyboard.press("2");
  await says(page, "story", "The change went through server");
  await expect(part(page, "story")).toBeInViewport(WHOLE);
  await assertAccessible(page);
  await page.keyboard.press("Escape");
  await expect(button(page, "Present")).toBeVisible();
  await expect(slotButton(page, "cache")).toContainText("In each server");
}, { viewport: { width: 1024, height: 768 } });

test("an embedded challenge is a still until its first tap, which runs the day", async ({ page, site, openArticle }) => {
  await holdDownloads(page, /netsplit-worker_bg/);
  await openArticle(element(site, 'demo="big-sale"'));
  const frame = await frameOf(page.locator("iframe:not([inert])"));
  await frame.locator("[data-still=usable]").waitFor();
  await expect(frame.locator(".challenge-arena:visible [data-shape]")).toHaveCount(5);
  expect(site.requests.filter((path) => path.endsWith(".wasm"))).toEqual([]);
  await button(frame, "Run the day").tap();
  await says(frame, "note", "wasn't served");
  expect(await frame.evaluate(() => document.documentElement.scrollHeight - innerHeight)).toBe(0);
}, { stills: true, hasTouch: true, ...ARTICLE });

test("the sandbox's free play runs any design through any day, and has nothing to win", async ({ page, open }) => {
  await open("#/sandbox");
  await link(page, "Choose modules").click();
  await runDay(page);
  await says(page, "note", /All \d+ requests got a right answer/);
  await swap(page, "day", "Lights out");
  await says(page, "story", "which is down");
  await expect(part(page, "tried")).toHaveCount(0);
  await assertAccessible(page);
}, SMALL_LAPTOP);

test("an author previews a challenge in the editor, and publishes it with its first day", async ({ page, open, serveSite }) => {
  const [, example] = readFileSync(`${root}docs/writing-challenges.md`, "utf8").match(/```toml\n([^]*?)```/);
  await open("#/make");
  await button(page, "Open").click();
  await choose(page, "Choose a file", `${temporaryFolder({ "mine.toml": example })}/mine.toml`);
  await runDay(page);
  const story = await part(page, "story").textContent();
  await button(page, "Publish").click();
  await says(page, "proof", "Few settings win");
  const blog = await serveSite({ root: unzip(await download(page, "Save as zip")), pages: new Map([["/favicon.ico", ""]]) });
  await holdDownloads(page, /netsplit-worker_bg/);
  await page.goto(`${blog.url}example.html`);
  const frame = await frameOf(page.locator("iframe:not([inert])"));
  await runDay(frame);
  await expect(part(frame, "story")).toHaveText(story);
}, { ...SMALL_LAPTOP, needs: "python" });
