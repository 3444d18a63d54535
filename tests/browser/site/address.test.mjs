// Tests where a kind of content meets a place: roads, Continue, the link of an embed, the clicker, and failed downloads.
// playground-ui/src/play_tests.rs plays every kind in every host without a browser.

import { dayPhase, swap } from "../support/challenge.mjs";
import { openTask, toml } from "../support/course.mjs";
import { MOVING } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { ARTICLE, demoFrame, element, frameOf, iframe } from "../support/host.mjs";
import { atRest, partNumber, press, pressUntilPart } from "../support/lecture.mjs";
import { solveByHints } from "../support/puzzle.mjs";
import { LAPTOP, RAFT, button, configure, digest, keys, link, node, openSession, part, phase, says } from "../support/session.mjs";
import { ECHO, loadBackup, saveBackup, storeRecords, storedEntries } from "../support/work.mjs";

const consistent = toml("paths/consistent");
const [, secondDemo] = consistent.tasks.filter((id) => id.startsWith("demo/"));
const position = (page) => page.locator(".crumb-position");
const nextArrow = (page) => page.locator("a.neighbour[aria-label^=Next]");
const hasTick = async (page, slug) => (await storedEntries(page, "progress", `demo/${slug}`)).length > 0;
const historyLength = (page) => page.evaluate(() => history.length);

async function finishDemo(page) {
  await expect(async () => {
    await page.locator("[data-phase]:not([data-phase=finished]) [data-test=proceed]").evaluateAll(([next]) => next?.click());
    expect(await page.locator("[data-phase=finished]").count()).toBe(1);
  }).toPass({ intervals: [200] });
}

test.always("a step keeps its road after a detour, and in a new tab", async ({ page, open, context }) => {
  await open("#/course/consistent");
  const step = page.locator(`[data-task="${secondDemo}"] a`);
  const tab = await context.newPage();
  await tab.goto(await step.evaluate((anchor) => anchor.href));
  await step.click();
  const place = `${consistent.title}, ${consistent.tasks.indexOf(secondDemo) + 1} of ${consistent.tasks.length}`;
  await expect(position(page)).toHaveText(place);
  const next = await nextArrow(page).getAttribute("href");
  await openTask(page, open, "03-gossip/flood");
  await page.goBack();
  for (const shown of [page, tab]) {
    await expect(position(shown)).toHaveText(place);
    await expect(nextArrow(shown)).toHaveAttribute("href", next);
  }
}, LAPTOP);

test("an address without a road follows its track or project for everybody, and offers the roads", async ({ page, open }) => {
  await openTask(page, open, `${ECHO}?road=short`);
  await expect(position(page)).toContainText("Short path");
  await openTask(page, open, "projects/unique-ids?stage=2");
  await expect(nextArrow(page)).toHaveAttribute("href", "#/projects/unique-ids?stage=3");
  await link(part(page, "roads-through"), "Short path").click();
  await expect(position(page)).toContainText("Short path");
  await expect(nextArrow(page)).not.toHaveAttribute("href", /unique-ids/);
}, LAPTOP);

test("each stage of a whole project is on the project's road", async ({ page, open }) => {
  const { title, tasks } = toml("paths/etcd");
  await openTask(page, open, `${tasks.at(-1)}?road=etcd`);
  await expect(position(page)).toHaveText(`${title}, ${tasks.length} of ${tasks.length}`);
  await expect(page.locator(".lesson-next .next-link")).toHaveAttribute("href", `#/${tasks.at(-1)}?stage=2&road=etcd`);
  await part(page, "stages").getByRole("link").last().click();
  await expect(page.locator(".lesson-next .next-link")).not.toHaveAttribute("href", new RegExp(tasks.at(-1)));
  await expect(position(page)).toHaveText(`${title}, ${tasks.length} of ${tasks.length}`);
}, LAPTOP);

test("a demo that is finished off the roads counts on them, and its steps add nothing to the history", async ({ page, open }) => {
  await openSession({ page, open }, `#/${secondDemo}`);
  const entries = await historyLength(page);
  await finishDemo(page);
  expect(await historyLength(page)).toBe(entries);
  const onward = link(part(page, "roads-through"), consistent.title);
  await expect(onward).toHaveAttribute("href", /[?&]road=consistent/);
  await expect(onward, "the link goes on, and doesn't repeat the demo").not.toHaveAttribute("href", new RegExp(secondDemo));
  await open("#/course/consistent");
  await expect(page.locator(".road > [data-solved=true]")).toHaveAttribute("data-task", secondDemo);
}, LAPTOP);

test("Continue leads to the same step on the home page and on Course, and a backup keeps it", async ({ page, open }) => {
  const address = `#/${secondDemo}?road=consistent`;
  await open(address);
  await expect(position(page)).toContainText(consistent.title);
  await openTask(page, open, "03-gossip/flood");
  const backup = await saveBackup(page);
  await page.evaluate(() => localStorage.clear());
  await open("#/glossary");
  await page.reload();
  await loadBackup(page, JSON.stringify(backup));
  await open("#/");
  await expect(page.locator("a:has([data-test=start])")).toHaveAttribute("href", address);
  await open("#/course");
  await expect(link(part(page, "next-step"), "Continue")).toHaveAttribute("href", address);
  await link(part(page, "more-roads"), toml("path").road.title).click();
  await part(page, "path").waitFor();
}, LAPTOP);

test("the path that version 1.2 followed is the road of Continue", async ({ page, open }) => {
  await open("#/glossary");
  await storeRecords(page, { "follows-path": true });
  await page.evaluate((id) => localStorage.setItem("netsplit:1:last-task", id), ECHO);
  await open("#/");
  await expect(page.locator("a:has([data-test=start])")).toHaveAttribute("href", `#/${ECHO}?road=short`);
});

test.always("a reload shows a revealed result, the viewer's crash and presenter mode again", async ({ page, open }) => {
  await openSession({ page, open }, `${RAFT}?step=2&speed=2000`);
  await keys(page, "PageDown", "PageDown");
  await phase(page, 2, "reached");
  const result = await digest(page);
  await page.reload();
  await phase(page, 2, "reached");
  expect(await digest(page)).toBe(result);
  await keys(page, "4", "c");
  await expect(page).toHaveURL(/session=/);
  await button(page, "Present").click();
  await page.reload();
  await part(page, "presenter").waitFor();
  await node(page, "n4", "[data-status=crashed]").waitFor();
}, LAPTOP);

test("a reload keeps the setup of a sandbox, and a crash while its clock runs", async ({ page, open }) => {
  await openSession({ page, open }, "#/sandbox?start=module:raft");
  await configure(page, { Nodes: 4 });
  await expect(page).toHaveURL(/session=/);
  await page.reload();
  await node(page, "n4").waitFor();
  const withSetup = page.url();
  await keys(page, "Space", "4", "c");
  await expect(page).not.toHaveURL(withSetup);
  await page.reload();
  await node(page, "n4", "[data-status=crashed]").waitFor();
  await expect(node(page, "n5")).toHaveCount(0);
}, { ...LAPTOP, ...MOVING });

test("Open in Netsplit shows what the reader did, and the embed adds nothing to the history", async ({ page, site, openArticle }) => {
  await openArticle(iframe(site) + element(site, 'demo="charged-twice"'));
  const entries = await historyLength(page);
  const demo = await demoFrame(page);
  await part(demo, "proceed").click();
  await button(demo, /^Skip/).click();
  await expect(demo.locator("#app .bar-home")).toHaveAttribute("href", `${RAFT}?result=1`);
  const puzzle = await frameOf(page.locator("netsplit-demo iframe:not([inert])"));
  await solveByHints(puzzle);
  const [tab] = await Promise.all([page.context().waitForEvent("page"), puzzle.locator("#app .bar-home").click()]);
  await expect(part(tab, "puzzle-verdict")).toHaveAttribute("data-outcome", "broken");
  expect(await historyLength(page)).toBe(entries);
}, ARTICLE);

test("a figure of our own post opens on the site at its step, and isn't called third-party", async ({ page, open }) => {
  await open("posts/fencing.html");
  const figure = page.locator("netsplit-demo[steps='3-5']").first();
  await figure.scrollIntoViewIfNeeded();
  const frame = await frameOf(figure.locator("iframe:not([inert])"));
  const [tab] = await Promise.all([page.context().waitForEvent("page"), frame.locator(".bar-home:visible").first().click()]);
  await phase(tab, 3, "reached");
  await expect(tab.locator("main")).not.toContainText(/Third-party|didn't write/);
}, { ...LAPTOP, stills: true });

test("the player's design wins after a reload, and a presented one wins nothing", async ({ page, open }) => {
  await open("#/lecture?items=big-sale");
  await atRest(page);
  await press(page, "PageDown", "PageDown", "PageDown");
  await says(page, "note", "This design wins.");
  await open("#/demo/big-sale");
  await dayPhase(page, "idle");
  expect(await hasTick(page, "big-sale")).toBe(false);
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await swap(page, "cache", "Cleared on write");
  await expect(page).toHaveURL(/design=/);
  await page.reload();
  await dayPhase(page, "idle");
  await button(page, "Run the day").click();
  await button(page, /^Skip/).click();
  await says(page, "note", "You win!");
  await expect.poll(() => hasTick(page, "big-sale")).toBe(true);
}, LAPTOP);

test("the reader of a winning link starts again, and earns the tick", async ({ page, open }) => {
  await open("#/demo/big-sale?design=two.cleared.single&result=1");
  await button(page, "Start again to earn the tick").click();
  await expect(page).not.toHaveURL(/result=/);
  expect(await hasTick(page, "big-sale")).toBe(false);
  await swap(page, "cache", "Cleared on write");
  await says(page, "note", "You win!");
  await expect.poll(() => hasTick(page, "big-sale")).toBe(true);
});

test("a clicker's black screen holds a slide and a day, and the presentation keeps the screen awake", async ({ page, open }) => {
  await page.addInitScript(() => {
    globalThis.wakeLocks = 0;
    navigator.wakeLock.request = async () => ((wakeLocks += 1), { release: () => (wakeLocks -= 1) });
  });
  await open("#/lecture?name=replication");
  await atRest(page);
  await press(page, ".");
  await expect(page.locator(".is-black")).toBeVisible();
  expect(await partNumber(page)).toBe(1);
  await open("#/demo/big-sale?view=present");
  await dayPhase(page, "idle");
  await page.keyboard.press("PageDown");
  await dayPhase(page, "playing");
  await page.keyboard.press(".");
  await dayPhase(page, "paused");
  await expect.poll(() => page.evaluate(() => wakeLocks)).toBe(1);
  for (const key of [".", "Escape"]) await page.keyboard.press(key);
  await expect.poll(() => page.evaluate(() => wakeLocks)).toBe(0);
}, { ...LAPTOP, ...MOVING });

test("Escape loses no place in a lecture, F5 returns there in full screen, and Page Up shows the last answer", async ({ page, open }) => {
  await open("#/lecture?items=raft-log:2-3,big-sale&speed=2000");
  await pressUntilPart(page, "PageDown", 2);
  await press(page, "PageUp");
  await says(page, "progress", "Step 3 of");
  await expect(page).toHaveURL(/result=1/);
  const answer = await part(page, "caption").innerText();
  await page.keyboard.press("Escape");
  await link(page, "Handout").waitFor();
  await press(page, "F5");
  await expect(part(page, "caption")).toHaveText(answer, { useInnerText: true });
  await page.locator(":fullscreen .presenter").waitFor();
  await press(page, "j");
  await part(page, "join").waitFor();
}, LAPTOP);

test("after a crash that leaves nothing to happen, Page Down goes on with the lecture", async ({ page, open }) => {
  await open("#/lecture?items=quorums:1,big-sale");
  await atRest(page);
  await press(page, "PageDown", "1");
  await pressUntilPart(page, "PageDown", 2);
}, LAPTOP);

test("after a failed download of the simulator, Page Down tries again, and skips the part if that fails too", async ({ page, open, expectProblem }) => {
  expectProblem(/live-worker_bg/);
  await page.route("**/netsplit-live-worker_bg.wasm*", (route) => route.abort());
  await open("#/lecture?items=raft-log:1-2,gossip:1");
  await part(page, "session-problem").waitFor();
  await expect(page.locator(".presenter-next")).toHaveText("Try again");
  await expect(async () => {
    await page.keyboard.press("PageDown");
    expect(await partNumber(page)).toBe(2);
  }).toPass();
  await part(page, "session-problem").waitFor();
  await page.unrouteAll();
  await page.keyboard.press("PageDown");
  await atRest(page);
  await expect(part(page, "session-problem")).toHaveCount(0);
  await says(page, "progress", "Step 1 of");
  expect(await partNumber(page)).toBe(2);
}, LAPTOP);

test("after a new release, a lecture says so, and Page Down reloads it at its place", async ({ page, open, allowProblem }) => {
  allowProblem(/netsplit-worker/);
  await page.route("**/netsplit-worker.js*", (route) => route.fulfill({ contentType: "text/javascript", body: "const wasm_bindgen = () => older();" }));
  await page.route("**/files.json*", (route) => route.fulfill({ json: { build: "newer" } }));
  await open("#/lecture?items=big-sale");
  await atRest(page);
  await press(page, "PageDown", "PageDown");
  await says(page, "load-failed", "has been updated");
  await expect(page.locator(".presenter")).not.toContainText("Error");
  await page.unrouteAll();
  await Promise.all([page.waitForEvent("load"), page.keyboard.press("PageDown")]);
  await atRest(page);
  await press(page, "PageDown");
  await says(page, "note", "saw an old price");
}, LAPTOP);

test("the Embed dialog of a game offers only what a game has", async ({ page, open }) => {
  await open("#/demo/charged-twice");
  await button(page, "Embed").click();
  await says(page, "snippet", "#/demo/charged-twice?view=embed");
  await expect(part(page, "embed")).not.toContainText(/PNG|small figure|own steps/);
}, LAPTOP);
