// Tests that a still which is on screen stays there, whatever happens to the downloads of its app.

import { readFileSync } from "node:fs";
import { holdDownloads } from "../support/delays.mjs";
import { temporaryFolder } from "../support/folders.mjs";
import { MOVING, painted } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { ARTICLE, element, frameOf } from "../support/host.mjs";
import { dist, root } from "../support/paths.mjs";
import { netsplit } from "../support/program.mjs";
import { PHONE, WHOLE, button, phase } from "../support/session.mjs";

const STILLS = { stills: true, ...ARTICLE };
const FAILED = "Couldn't load the player. Press to try again.";
const DOWNLOAD_PROBLEM = /^console: (Failed to load|Refused to|CompileError)|^uncaught: (SyntaxError|$)/;
const FIGURE = 'demo="raft-election" controls="play" steps="2-3"';
const LOOP = 'demo="raft-election" controls="loop" steps="2-3"';
const POSTER = 'task="25-time/causal-broadcast" program="solution"';

const refuse = (content) => ({ ...content, status: 503, body: "", etag: undefined });
// The browser may keep this copy, so a retry must get past its cache.
const cutOff = ({ type, body }) => ({ status: 200, type, body: body.subarray(0, body.length >> 1), moreHeaders: { "Cache-Control": "max-age=600" } });
const logIn = () => ({ status: 200, type: "text/html", body: "<!doctype html><title>Log in</title>" });

const line = (frame) => frame.locator(".still-line");
const shownFrame = (page) => frameOf(page.locator("iframe:not([inert])"));
const pressText = (frame) => frame.locator("#still").locator("h1:not(.session:has(.figure-sentence) h1) > span, .figure-sentence, .lesson h1").filter({ visible: true }).first().click();

// Returns the height of the frame, and the place and the words of each part of the still that the reader looks at.
function looksOf(frame) {
  return frame.evaluate(() => {
    const parts = document.querySelectorAll("#still :is(h1, .glyph, .drawing, .guide, .figure-bar, .puzzle-row, .puzzle-verdict p, .lesson)");
    const shown = [...parts].filter((part) => part.checkVisibility());
    return { height: innerHeight, parts: shown.map((part) => [part.textContent, part.getBoundingClientRect().toJSON()]) };
  });
}

async function expectFailureAndRecovery(frame, mend) {
  await frame.evaluate(() => document.fonts.ready);
  const before = await looksOf(frame);
  expect(before.parts.length).toBeGreaterThan(1);
  await frame.evaluate(() => dispatchEvent(new Event("focusin")));
  await frame.locator("#still[data-failed]").waitFor();
  await expect(line(frame)).toBeEmpty();
  await pressText(frame);
  await expect(line(frame)).toHaveText(FAILED);
  await expect(line(frame)).toBeInViewport(WHOLE);
  await frame.evaluate(() => scrollTo(0, 0));
  expect(await looksOf(frame)).toEqual(before);
  mend();
  await pressText(frame);
  await expect(frame.locator("#still")).toHaveCount(0);
  await expect(frame.locator("#app :is([data-settled=true], [data-outcome], .lesson)").first()).toBeVisible();
  await expect(frame.locator(".notice.is-error")).toHaveCount(0);
}

const FAILURES = [
  ["a demo", 'demo="raft-election" step="2"', /start\.js/, refuse],
  ["a figure", FIGURE, /player\.js/, cutOff],
  ["a loop", LOOP, /player_bg/, logIn],
  ["a puzzle", 'demo="charged-twice"', /session_puzzle/, cutOff],
  ["a demo without its recording", 'demo="raft-election"', /embeds\.html|\.pack/, cutOff],
  ["a demo with another seed", 'demo="raft-election" seed="7"', /worker_bg/, refuse],
  ["a poster", POSTER, /netsplit-worker\.js/, cutOff],
  ["a task", 'task="01-messages/echo"', /first-task\.pack/, refuse],
];

for (const [name, attributes, files, damage] of FAILURES) {
  test(`the still of ${name} stays if ${files.source} fails, tells so after a press, and the next press tries again`, async ({ page, serveSite, openArticle, allowProblem }) => {
    allowProblem(DOWNLOAD_PROBLEM);
    let isBroken = true;
    const site = await serveSite({ change: (content, path) => (isBroken && files.test(path) ? damage(content) : content) });
    await openArticle(element(site, attributes), { site });
    await expectFailureAndRecovery(await shownFrame(page), () => (isBroken = false));
  }, { stills: true, ...PHONE, viewport: { width: 390, height: 900 } });
}

test("the still in a player's folder stays too", async ({ page, serveSite, allowProblem }) => {
  allowProblem(DOWNLOAD_PROBLEM);
  const blog = temporaryFolder({ "mine.toml": readFileSync(`${root}www/posts/fencing.toml`, "utf8") });
  expect(netsplit(blog, "site", "netsplit", "--demo", "mine.toml").status).toBe(0);
  const post = '<!doctype html><link rel="icon" href="data:,"><script src="netsplit/embed.js"></script><netsplit-demo src="mine.toml" controls="play">';
  let isBroken = true;
  const change = (content, path) => (isBroken && path.endsWith(".wasm") ? cutOff(content) : content);
  const site = await serveSite({ root: blog, pages: new Map([["/", post]]), change });
  await page.goto(site.url);
  await expectFailureAndRecovery(await shownFrame(page), () => (isBroken = false));
}, STILLS);

test("a loop that couldn't wake starts when the network returns", async ({ page, context, site, openArticle, allowProblem }) => {
  allowProblem(DOWNLOAD_PROBLEM);
  const release = await holdDownloads(page, /player_bg/);
  await openArticle(element(site, LOOP));
  const frame = await shownFrame(page);
  await context.setOffline(true);
  release();
  await frame.locator("#still[data-failed]").waitFor();
  await context.setOffline(false);
  await frame.locator("html:not([data-still]) [data-playing=true]").waitFor();
}, { ...STILLS, ...MOVING });

for (const [name, attributes, files] of [["loop", LOOP, /player_bg/], ["poster", POSTER, /\.pack/]]) {
  test(`a slow ${name} stays as it is, and says nothing until a press`, async ({ page, site, openArticle }) => {
    await page.clock.install();
    await holdDownloads(page, files);
    const requested = page.waitForRequest(files);
    await openArticle(element(site, attributes));
    const frame = await shownFrame(page);
    await requested;
    if (name === "poster") await frame.locator("#app .session-busy").waitFor({ state: "attached" });
    await frame.evaluate(() => document.fonts.ready);
    const before = await looksOf(frame);
    await page.clock.fastForward(60_000);
    await painted(frame);
    await expect(line(frame)).toBeEmpty();
    await pressText(frame);
    await expect(line(frame)).toHaveText("Loading…");
    expect(await looksOf(frame)).toEqual(before);
  }, STILLS);
}

test("after an update of the site, the still stays until a press, which the new player carries out", async ({ page, serveSite, openArticle, allowProblem }) => {
  allowProblem(DOWNLOAD_PROBLEM);
  const { build } = JSON.parse(readFileSync(`${dist}/files.json`));
  let isUpdated = false;
  // The reader has opened the page of an earlier build, whose files are then gone.
  const asEarlier = (content) => ({ ...content, etag: undefined, body: String(content.body).replaceAll(build, "0123456789ab") });
  const site = await serveSite({ change: (content) => (!isUpdated && content.type.startsWith("text/html") ? asEarlier(content) : content) });
  await openArticle(element(site, FIGURE), { site });
  const frame = await shownFrame(page);
  await frame.locator("[data-still=usable]").waitFor();
  isUpdated = true;
  await frame.evaluate(() => dispatchEvent(new Event("focusin")));
  await frame.locator("#still[data-failed]").waitFor();
  await expect(line(frame)).toBeEmpty();
  await button(frame, "Next (1/2)").click();
  await frame.locator("#app [data-step='3']").waitFor();
}, STILLS);

test("a mistake in the address takes the place of the poster, because no download has failed", async ({ page, site, openArticle }) => {
  await openArticle(element(site, `${POSTER} scenario="nonsense"`));
  const frame = await shownFrame(page);
  await expect(frame.locator("html:not([data-still]) .notice.is-error")).toContainText("nonsense");
}, STILLS);

test("the player gets the last choice, and each other press once", async ({ page, site, openArticle }) => {
  const release = await holdDownloads(page, /\.wasm/);
  await openArticle(element(site, 'demo="raft-election" step="2"'));
  const frame = await shownFrame(page);
  await frame.locator("[data-still=usable]").waitFor();
  for (const index of [0, 1, 0]) await frame.locator(".guide-choice").nth(index).click();
  for (let press = 0; press < 2; press += 1) await frame.getByRole("button", { name: /^Crash n/ }).click();
  release();
  await phase(frame, 2, "running");
  await expect(frame.locator(".guide-choice").first()).toHaveAttribute("aria-pressed", "true");
}, STILLS);

const LIVE_REGIONS = "[aria-live=polite], [role=status]:not([aria-live=off])";

// Collects the texts of all live regions, as a screen reader would find them at the end of each task.
function listen(selector) {
  globalThis.heard = [];
  const note = () => document.querySelectorAll(selector).forEach((region) => region.textContent && globalThis.heard.push(region.textContent));
  const channel = new MessageChannel();
  channel.port1.onmessage = note;
  addEventListener("netsplit-still", () => {
    note();
    new MutationObserver(() => channel.port2.postMessage("")).observe(document, { subtree: true, childList: true, characterData: true });
  });
}

for (const [demo, pressed, news] of [["raft-election", "[data-test=proceed]", ".guide-body"], ["charged-twice", "[data-number='2']", ".puzzle-verdict p"]]) {
  test(`the embed of ${demo} is silent for a screen reader until a press`, async ({ page, site, openArticle }) => {
    await page.addInitScript(listen, LIVE_REGIONS);
    await openArticle(element(site, `demo="${demo}"`));
    const frame = await shownFrame(page);
    await frame.locator("[data-still=usable] #still button").first().focus();
    await expect(frame.locator("#still")).toHaveCount(0);
    await painted(frame);
    expect(await frame.evaluate(() => globalThis.heard)).toEqual([]);
    await frame.locator(pressed).press("Enter");
    await expect(frame.locator(news).and(frame.locator(LIVE_REGIONS))).toHaveCount(1);
  }, STILLS);
}
