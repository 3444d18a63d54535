// Tests the short path: its start, the tools that it teaches, how few controls it shows, and its end.

import { assertAccessible } from "../support/accessibility.mjs";
import { visibleControls } from "../support/controls.mjs";
import { fromMenu, openAsOnePage, openTask, program, readAsOnePage, run, setProgram, showAllResults, showColumn, tasks, toml } from "../support/course.mjs";
import { holdDownloads } from "../support/delays.mjs";
import { MOVING } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { solveByHints } from "../support/puzzle.mjs";
import { puzzles } from "../support/sample.mjs";
import { WHOLE_HUNT } from "../support/hunts.mjs";
import { CLIPBOARD, PHONE, SMALL_LAPTOP, button, link, part, says } from "../support/session.mjs";
import { storeRecords } from "../support/work.mjs";

const path = toml("path");
const lessons = path.tasks.filter((id) => tasks.includes(id));
// The header has seven, the reading five, the verdict four, the run four, and the editor three. An exception or a disk adds one.
const CONTROLS_MAX = 24;
// The header has five, the guide has one, and the clock has four.
const DEMO_CONTROLS_MAX = 10;

const solvedExcept = (...open) => Object.fromEntries(path.tasks.filter((id) => !open.includes(id)).map((id) => [`progress:${id}`, { seeds: 3, tried: true }]));

const onRoad = (id) => `${id}?road=short`;

async function storeProgress({ page, open }, records) {
  await open("#/glossary");
  await storeRecords(page, records);
}

async function finishDemo(page) {
  await expect(async () => {
    await page.locator("[data-phase]:not([data-phase=finished]) [data-test=proceed]").evaluateAll(([next]) => next?.click());
    expect(await page.locator("[data-phase=finished]").count()).toBe(1);
  }).toPass({ intervals: [200] });
}

test("on a phone, one link after another leads through the whole path, and then to its first open step", async ({ page, open }) => {
  await open();
  await expect(part(page, "start")).toBeInViewport({ ratio: 1 });
  await assertAccessible(page);
  await part(page, "start").tap();
  for (const [index, id] of path.tasks.entries()) {
    await expect(page.locator(".crumb-task .numeric")).toHaveText(`Short path, ${index + 1} of ${path.tasks.length}`);
    if (puzzles.includes(id.replace("demo/", ""))) await solveByHints(page).then(() => button(page, "Mend it").click());
    else if (id.startsWith("demo/")) await finishDemo(page);
    else await readAsOnePage(page);
    await page.locator(".next-link, [data-test=proceed]").tap();
  }
  const firstOpen = path.tasks.findIndex((id) => !id.startsWith("demo/"));
  await expect(page.locator(".crumb-task .numeric")).toHaveText(`Short path, ${firstOpen + 1} of ${path.tasks.length}`);
  await open("#/course");
  await page.reload();
  await expect(part(page, "path").locator("[data-solved=true]")).toHaveCount(path.tasks.filter((id) => id.startsWith("demo/")).length);
}, { ...PHONE, viewport: { width: 390, height: 664 } });

test(`the first step plays at once, and the demos of the path open with at most ${DEMO_CONTROLS_MAX} controls`, async ({ page, open }) => {
  await open();
  await part(page, "start").click();
  await says(page, "step-result", "The start is slow");
  await expect(page.getByText("Each circle is a computer")).toBeVisible();
  for (const id of path.tasks.filter((id) => id.startsWith("demo/") && !puzzles.includes(id.replace("demo/", "")))) {
    await open(`#/${onRoad(id)}`);
    await expect(page.locator("#page-title")).toBeVisible();
    await page.locator("[data-step='1'][data-phase=reached]").waitFor();
    const controls = await page.evaluate(visibleControls);
    expect.soft(controls.length, `${id}: ${controls}`).toBeLessThanOrEqual(DEMO_CONTROLS_MAX);
  }
}, { ...SMALL_LAPTOP, ...MOVING });

test("with reduced motion the first step waits, and the menu has the other controls until the steps are done", async ({ page, open }) => {
  await open();
  await part(page, "start").click();
  await page.locator("[data-settled=true] [data-phase=ready]").waitFor();
  await expect(button(page, "Start a rumor")).toHaveCount(0);
  await assertAccessible(page);
  for (const name of ["Embed", "Keys"]) {
    await fromMenu(page, name);
    await button(page.getByRole("dialog"), "Close").click();
  }
  await expect(part(page, "clock")).toHaveAttribute("data-ms", "0");
  await fromMenu(page, "All actions");
  await expect(page.getByRole("menuitem").first()).toBeFocused();
  await page.keyboard.press("Escape");
  await fromMenu(page, "Step 3 of 4");
  await expect(part(page, "guide")).toHaveAttribute("data-step", "3");
  await button(page, "Start again").click();
  await expect(part(page, "guide")).toHaveAttribute("data-step", "1");
  await finishDemo(page);
  await expect(button(part(page, "cluster"), "Start a rumor")).toBeVisible();
}, SMALL_LAPTOP);

test("the still of the first step has the shape of the page that replaces it", async ({ page, site }) => {
  const release = await holdDownloads(page, /\.wasm/);
  await page.goto(`${site.url}demo/gossip/#?road=short`, { waitUntil: "commit" });
  const boxes = (root) => Promise.all([".cluster-frame", ".guide", ".transport"].map((name) => page.locator(`${root} ${name}`).boundingBox()));
  await page.locator("#still .transport").waitFor();
  await page.evaluate(() => document.fonts.ready.then(() => {}));
  const before = await boxes("#still");
  release();
  await page.locator("#still").waitFor({ state: "detached" });
  expect(await boxes("#app")).toEqual(before);
}, { ...SMALL_LAPTOP, stills: true });

test("a first step with a question waits for the prediction", async ({ page, open }) => {
  await open("#/demo/cap?road=system-design");
  await page.locator(".on-path [data-settled=true] .guide-choice").first().click();
  await expect(part(page, "guide")).toHaveAttribute("data-phase", "ready");
}, MOVING);

test(`after a failed Run, every task of the path shows at most ${CONTROLS_MAX} controls around its lesson`, async ({ page, open }) => {
  for (const task of lessons) {
    await open(`#/${onRoad(task)}`);
    await expect(page.locator("#page-title")).toHaveText(toml(`${task}/task`).title);
    await readAsOnePage(page);
    await setProgram(page, `${program(task, "starter")}\n# Mine.\n`);
    await run(page);
    await part(page, "arena").waitFor();
    const controls = await page.evaluate(visibleControls, "[data-test=lesson], [data-test=parts-switch]");
    expect.soft(controls.length, `${task}: ${controls}`).toBeLessThanOrEqual(CONTROLS_MAX);
  }
}, SMALL_LAPTOP);

test("a learner states one leader per term, and the starter breaks it", async ({ page, open }) => {
  await openAsOnePage(page, open, onRoad("06-elections/request-vote"));
  await button(page, "Add an invariant").click();
  await expect(part(page, "editor").locator(".cm-content")).toBeFocused();
  for (let count = 0; count < "assert True".length; count += 1) await page.keyboard.press("Delete");
  await page.keyboard.insertText("assert first == node.id");
  await run(page);
  await expect(part(page, "reason").filter({ hasText: "both lead term" }).first()).toBeAttached();
  await showColumn(page, "lesson");
  await expect(button(page, "Open your invariants")).toBeVisible();
}, SMALL_LAPTOP);

test("the path ends with the learner's own Raft, which a link carries to another browser", async ({ page, open }) => {
  const last = lessons.at(-1);
  const records = (task) => [[`draft:${task}`, { text: program(task, "solution") }], [`progress:${task}`, { seeds: 3, tried: true }]];
  await storeProgress({ page, open }, { ...solvedExcept(last), ...Object.fromEntries(lessons.slice(0, -1).flatMap(records)) });
  await openTask(page, open, onRoad(last));
  await setProgram(page, program(last, "solution"));
  await run(page);
  await says(page, "verdict", "You have finished the path");
  await says(page, "path-note", "You have built Raft");
  await showAllResults(page);
  await expect(part(page, "earlier-credit")).toBeVisible();
  await button(page, "Stop the hunt").click();
  await link(part(page, "verdict"), "Your own Raft").click();
  await expect(link(part(page, "path-ending"), "Project")).toHaveAttribute("href", `#/${path.next}`);
  await button(page, "Save as zip").waitFor();
  await says(page, "ending-road", `All ${path.tasks.length} steps done`);
  const trial = part(page, "trial");
  const leader = page.locator(".arena [data-role=leader]");
  const first = await leader.getAttribute("data-process");
  await button(trial, "Send write").click();
  await says(page, "trial", `${first} confirmed your write of tea = 3.`);
  await says(page, "caption", `${first} confirmed your write`);
  await button(trial, "Crash the leader").click();
  await says(page, "trial", `The leader ${first} crashed, and `);
  const second = await leader.getAttribute("data-process");
  await says(page, "trial", `${second} was elected`);
  // A new leader refuses reads until it has committed an entry.
  await expect(async () => {
    await button(trial, "Send read").evaluateAll(([send]) => send?.click());
    await expect(trial).toContainText(`Your read at ${second} returned tea = 3. That is the value that you wrote before the crash.`, { timeout: 1_000 });
  }).toPass();
  await says(page, "caption", `Your read at ${second} returned`);
  await expect(part(page, "cluster").getByText("empty")).toHaveCount(0);
  const crashed = page.locator(".arena [data-process^=n]:not([data-status=running])");
  await crashed.waitFor();
  await assertAccessible(page);
  await fromMenu(page, "Copy link");
  await says(page, "session-status", "Link copied");
  const address = await page.evaluate(() => (localStorage.clear(), navigator.clipboard.readText()));
  await page.goto("about:blank");
  await page.goto(address);
  await crashed.waitFor();
  await page.getByText("Somebody has built this system").waitFor();
  await says(page, "trial", "That is the value that you wrote before the crash.");
  await page.getByRole("slider", { name: "Simulated time" }).fill("0");
  await expect(trial).not.toContainText("confirmed");
}, { ...SMALL_LAPTOP, ...CLIPBOARD, ...MOVING, ...WHOLE_HUNT });

test("a chapter and the path are done with their last open step, whichever that is", async ({ page, open }) => {
  const early = "01-messages/echo";
  const first = "07-consensus/append-entries";
  const second = "07-consensus/log-matching";
  const last = lessons.at(-1);
  await storeProgress({ page, open }, solvedExcept(early, first, second, last, "08-store/client-sessions"));
  const pass = async (task) => {
    await openTask(page, open, onRoad(task));
    await setProgram(page, program(task, "solution"));
    await run(page);
    return link(part(page, "verdict"), /^Next/);
  };
  await expect(await pass(second)).toBeVisible();
  await expect(page.locator("main")).not.toContainText(/is done|You have built a replicated log/);
  await pass(first);
  await says(page, "verdict", "Chapter 5 is done");
  await says(page, "path-note", "You have built a replicated log");
  await expect(await pass(last)).toHaveAttribute("href", `#/${onRoad(early)}`);
  await says(page, "path-note", "you still have 2 earlier steps");
  await expect(page.locator("main")).not.toContainText(/finished the path|You have built Raft/);
  await storeRecords(page, solvedExcept(early));
  await expect(await pass(early)).toContainText(path.ending.title);
  await says(page, "verdict", "You have finished the path");
}, SMALL_LAPTOP);

test("the end of a chapter offers its whole task, and the last of those leads to the project", async ({ page, open }) => {
  const last = "06-elections/pre-vote";
  await storeProgress({ page, open }, solvedExcept(last, lessons.at(-1)));
  await openTask(page, open, onRoad(last));
  await setProgram(page, program(last, "solution"));
  await run(page);
  await link(part(page, "path-note"), "write the whole election").click();
  await expect(page).toHaveURL(/06-elections\/whole-election/);
  await openTask(page, open, "08-store/whole-store");
  await expect(page.locator('.lesson-next a[href="#/projects/raft-store"]')).toBeVisible();
}, SMALL_LAPTOP);

test("the address of the start button chooses the path without the app's help", async ({ page, open }) => {
  await open();
  const address = await link(page, "Start the course").getAttribute("href");
  await page.goto("about:blank");
  await open(address);
  await expect(page.locator(".crumb-position")).toContainText("Short path");
});
