// Tests puzzles as a player meets them: by touch, by keyboard, in an embed, on a projector, and through a link.

import { readFileSync } from "node:fs";
import { assertAccessible } from "../support/accessibility.mjs";
import { toml } from "../support/course.mjs";
import { holdDownloads } from "../support/delays.mjs";
import { choose, download, unzip } from "../support/files.mjs";
import { temporaryFolder } from "../support/folders.mjs";
import { expect, test } from "../support/harness.mjs";
import { ARTICLE, element, frameOf } from "../support/host.mjs";
import { root } from "../support/paths.mjs";
import { message, outcome, solveByHints } from "../support/puzzle.mjs";
import { puzzles, sample } from "../support/sample.mjs";
import { LAPTOP, PHONE, SMALL_LAPTOP, WHOLE, button, link, part, says } from "../support/session.mjs";
import { loadBackup, saveBackup } from "../support/work.mjs";

const FIRST = "#/demo/charged-twice";
const simulators = (site) => site.requests.filter((path) => path === "/netsplit-worker_bg.wasm");

test.always("from the home page, one tap wins the first puzzle without Python, and its mend holds", async ({ page, site, open }) => {
  await open();
  await link(page, "Try a puzzle").tap();
  await button(page, "2. bank to shop: done").tap();
  await says(page, "puzzle-verdict", "You broke it with 1 move.");
  await expect(page.locator(".puzzle-row.is-new")).toContainText(["lost", "timeout", "charge order 7", "charges 2"]);
  await expect(page.locator(".is-evidence")).toContainText("charges 2");
  await says(page, "puzzle-lesson", "duplicate request");
  await assertAccessible(page);
  await button(page, "Mend it").tap();
  await says(page, "puzzle-verdict", "The mended program holds against these moves.");
  await expect(page.locator(".puzzle-code .is-changed")).toHaveText([/if order not in charged/, /charged.append/]);
  expect(simulators(site)).toEqual([]);
  await expect(link(page, "Build it yourself")).toHaveAttribute("href", /01-messages\/idempotency/);
  await link(page, "All puzzles").tap();
  await expect(page.locator(".puzzle-card.is-done")).toHaveText([/Charged twice/]);
}, PHONE);

for (const slug of sample(puzzles, puzzles.length, "demos/")) {
  test(`the hints solve ${slug} from its recording, and its rows fit a phone`, async ({ page, open }) => {
    await holdDownloads(page, /netsplit-worker_bg/);
    await open(`#/demo/${slug}`);
    const { solution, sketch, hint } = toml(`demos/puzzles/${slug}`).puzzle;
    await outcome(page);
    const labels = await page.locator("#app .puzzle-message").evaluateAll((all) => all.map((one) => one.ariaLabel));
    expect(sketch).toEqual(labels.slice(0, 5).map((label) => label.replace(/^\d+\. (\S+) to (\S+):.*/, "$1 > $2")));
    expect(hint).toMatch(/\?$/);
    expect(await solveByHints(page)).toBe(solution.length);
    const isCutOff = (all) => all.map((label) => label.getBoundingClientRect()).some(({ left, right }) => left < 0 || right > innerWidth);
    expect(await page.locator(".puzzle-label, .puzzle-chip").evaluateAll(isCutOff)).toBe(false);
    await button(page, "Mend it").click();
    await says(page, "puzzle-verdict", "The mended program holds");
    await expect(page.locator(".puzzle-code .is-changed").first()).toBeVisible();
  }, PHONE);
}

test("on a laptop, the diagram leads, and the program is one click away", async ({ page, open }) => {
  await open(FIRST);
  await outcome(page);
  const diagram = await part(page, "puzzle-diagram").boundingBox();
  expect(diagram.width * diagram.height).toBeGreaterThan((1366 * 650) / 3);
  await expect(page.locator(".puzzle-code pre")).toBeHidden();
  await button(page, "The program").click();
  await expect(page.getByText("@node.start")).toBeInViewport();
}, SMALL_LAPTOP);

test("the winning message keeps the focus, and a double click mends only once", async ({ page, open }) => {
  await open(FIRST);
  await outcome(page);
  await message(page, 2).press("Enter");
  await says(page, "puzzle-lesson", "duplicate request");
  await expect(message(page, 2)).toBeFocused();
  await expect(page.locator(".puzzle-promise")).toContainText("Promise broken:");
  await button(page, "Mend it").dblclick({ delay: 100 });
  await says(page, "puzzle-verdict", "The mended program holds");
  await expect(button(page, "Back to the bug")).toBeFocused();
  await expect(page.locator(".puzzle-code .is-changed").last()).toBeInViewport(WHOLE);
  await expect(page.getByText("@node.start")).toBeHidden();
  await button(page, "The whole mended program").click();
  await expect(page.getByText("@node.start")).toBeVisible();
  await expect(page.locator(".puzzle-code .is-changed").first()).toBeInViewport();
  await button(page, "Back to the bug").press("Enter");
  await says(page, "puzzle-verdict", "You broke it");
}, SMALL_LAPTOP);

test("the first hint is a question, and only the next one points at a move", async ({ page, open }) => {
  await open(FIRST);
  await outcome(page);
  await button(page, "Hint").click();
  await says(page, "puzzle-verdict", toml("demos/puzzles/charged-twice").puzzle.hint);
  await expect(page.locator(".is-hinted")).toHaveCount(0);
  await button(page, "Next hint").click();
  await expect(page.locator(".is-hinted")).toHaveAttribute("data-number", "2");
}, LAPTOP);

test("a file without a hint and a sketch still plays, and gets a general question", async ({ page, open }) => {
  const text = readFileSync(`${root}tracks/demos/puzzles/charged-twice.toml`, "utf8").replaceAll(/^(hint|sketch) = .*\n/gm, "");
  await open("#/make");
  await button(page, "Open").click();
  await choose(page, "Choose a file", `${temporaryFolder({ "mine.toml": text })}/mine.toml`);
  await outcome(page);
  await button(page, "Hint").click();
  await says(page, "puzzle-verdict", "Which message does a node rely on?");
}, LAPTOP);

test("a card has the promise, and a picture of the nodes and their first messages", async ({ page, open }) => {
  await open("#/puzzles");
  const card = page.locator("#app .puzzle-card", { hasText: "Charged twice" });
  await expect(card).toContainText("Break this promise: The customer is charged only once.");
  await expect(card.locator(".sketch text")).toHaveText(["shop", "bank"]);
  await expect(card.locator(".sketch-arrow")).toHaveCount(2);
});

test("a move beyond the recording waits for the simulator, and too many moves are refused", async ({ page, open }) => {
  const release = await holdDownloads(page, /netsplit-worker_bg/);
  await open(FIRST);
  await message(page, 1).click();
  await message(page, 2).and(page.getByLabel("shop to bank")).click();
  await says(page, "puzzle-verdict", "Loading the simulator");
  await expect(message(page, 2)).toHaveAttribute("aria-pressed", "true");
  release();
  for (let number = 3; number <= 9; number += 1) await message(page, number).and(page.getByLabel("shop to bank")).click();
  await says(page, "puzzle-verdict", "You can make at most 8 moves.");
  await message(page, 1).click();
  await says(page, "puzzle-verdict", "Tap a message to lose it.");
});

test("a link carries the moves, but solves nothing for its reader", async ({ page, open }) => {
  await open("#/demo/forgotten-vote");
  await solveByHints(page);
  await expect(page).toHaveURL(/moves=/);
  const address = page.url();
  await page.reload();
  await says(page, "puzzle-verdict", "You broke it with 3 moves.");
  await page.evaluate(() => [localStorage, sessionStorage].forEach((storage) => storage.clear()));
  await page.reload();
  await says(page, "puzzle-verdict", "Broken with 3 moves. These moves came with a link or a presentation, so they don't count.");
  await open("#/puzzles");
  await expect(page.locator(".puzzle-card:not(.is-done)")).toHaveCount(puzzles.length);
  await page.goBack();
  await says(page, "puzzle-verdict", "they don't count");
  await page.goto(address.slice(0, -5));
  await says(page, "puzzle-verdict", "The moves in this link are damaged");
}, LAPTOP);

test("a message to its own sender returns to that lifeline, and a long label stays whole", async ({ page, open }) => {
  const text = readFileSync(`${root}tracks/demos/puzzles/charged-twice.toml`, "utf8")
    .replace("charge order {order}", "charge order {order}, ".repeat(8))
    .replace("from sim import ", "from sim import send, ")
    .replace('    request = {"type": "charge"', '    send("shop", {"type": "note"})\n$&')
    .replace("node.view(", 'node.on("note")(lambda msg: None)\n$&');
  await open("#/make");
  await button(page, "Open").click();
  await choose(page, "Choose a file", `${temporaryFolder({ "mine.toml": text })}/mine.toml`);
  const loop = await button(page, "1. shop to shop: done").locator(".puzzle-line").boundingBox();
  const lifeline = await page.locator(".puzzle-lifelines > span").first().boundingBox();
  const diagram = await part(page, "puzzle-diagram").boundingBox();
  const label = await message(page, 2).locator(".puzzle-label").boundingBox();
  expect(Math.abs(loop.x - lifeline.x)).toBeLessThanOrEqual(lifeline.width);
  expect(loop.width).toBeLessThan(3 * loop.height);
  expect(label.x).toBeGreaterThanOrEqual(diagram.x);
  expect(label.x + label.width).toBeLessThanOrEqual(diagram.x + diagram.width);
}, LAPTOP);

test("a backup keeps the solved puzzles", async ({ page, open }) => {
  await open("#/demo/old-price");
  await solveByHints(page);
  await link(page, "Netsplit").click();
  const backup = await saveBackup(page);
  await page.evaluate(() => localStorage.clear());
  await open("#/puzzles");
  await page.reload();
  await loadBackup(page, JSON.stringify(backup));
  await expect(page.locator(".puzzle-card.is-done")).toHaveText([/The price that stays old/]);
});

test("on a projector, a number and Enter make a move, and Escape keeps it", async ({ page, open }) => {
  await open("#/demo/figure-8");
  await button(page, "Present").click();
  await says(page, "puzzle-verdict", "The promise holds");
  await expect(part(page, "presenter")).toBeVisible();
  await page.keyboard.type("12");
  await page.keyboard.press("Enter");
  await says(page, "puzzle-verdict", "The promise still holds. The shortest solution has 4 moves.");
  await expect(message(page, 12)).toBeFocused();
  await assertAccessible(page);
  await page.keyboard.press("Escape");
  await expect(button(page, "Present")).toBeVisible();
  await expect(message(page, 12)).toHaveAttribute("aria-pressed", "true");
}, LAPTOP);

test("an embedded puzzle is a still until its first tap, which it carries out", async ({ page, site, openArticle }) => {
  await openArticle(element(site, 'demo="charged-twice"'));
  const frame = await frameOf(page.locator("iframe:not([inert])"));
  await frame.locator("[data-still=usable]").waitFor();
  expect(site.requests.filter((path) => path.endsWith(".wasm"))).toEqual([]);
  await message(frame, 2).tap();
  await says(frame, "puzzle-verdict", "You broke it");
  expect(simulators(site)).toEqual([]);
}, { stills: true, hasTouch: true, ...ARTICLE });

test("an author previews a puzzle in the editor, and publishes it with its recording", async ({ page, open, serveSite }) => {
  const folder = temporaryFolder({ "mine.toml": readFileSync(`${root}tracks/demos/puzzles/lost-booking.toml`) });
  await open("#/make");
  await button(page, "Open").click();
  await choose(page, "Choose a file", `${folder}/mine.toml`);
  expect(await solveByHints(page)).toBe(2);
  await expect(part(page, "puzzle-lesson").getByRole("link")).toHaveCount(0);
  await button(page, "Publish").click();
  const blog = await serveSite({ root: unzip(await download(page, "Save as zip")), pages: new Map([["/favicon.ico", ""]]) });
  await holdDownloads(page, /netsplit-worker_bg/);
  await page.goto(`${blog.url}example.html`);
  const frame = await frameOf(page.locator("iframe:not([inert])"));
  await solveByHints(frame);
  expect(await outcome(frame)).toBe("broken");
}, { ...LAPTOP, needs: "python" });
