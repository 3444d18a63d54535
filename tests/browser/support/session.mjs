// Test helpers that operate a live session. They wait for states and never for time.

import { setProgram } from "./course.mjs";
import { advance, painted, rendered } from "./frames.mjs";

export const RAFT = "#/demo/raft-election";
export const SANDBOX = "#/sandbox?start=module:raft";
export const LAPTOP = { viewport: { width: 1366, height: 768 } };
// The same laptop without its browser's bars.
export const SMALL_LAPTOP = { viewport: { width: 1366, height: 650 } };
export const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
// For `toBeInViewport`. Rounding can cut off a fraction of a pixel.
export const WHOLE = { ratio: 0.99 };
export const CLIPBOARD = { permissions: ["clipboard-read", "clipboard-write"] };

export const part = (page, name) => page.locator(`[data-test~=${name}]`);
export const button = (page, name) => page.getByRole("button", { name, exact: true });
export const node = (page, name, state = "") => page.locator(`.arena [data-process=${name}]${state}`);
export const leader = (page) => page.locator(".arena [data-role=leader]");
// A wall can be a straight line, which has no area and so never counts as visible.
export const wall = (page) => page.locator(".arena svg:has(path.arena-wall)");
export const says = (page, name, hasText) => part(page, name).filter({ hasText }).waitFor();
export const phase = (page, step, name) => page.locator(`[data-step="${step}"][data-phase=${name}]`).waitFor();

export async function clock(page) {
  await rendered(page);
  return Number(await part(page, "clock").getAttribute("data-ms"));
}

// Returns whether the clock moves during a few frames. The test must have taken over the frames.
export const clockMoves = async (page) => (await clock(page)) !== (await advance(page, 3).then(() => clock(page)));

// A new document rules out that the previous session is still on screen.
export async function openSession({ page, open }, route) {
  await page.goto("about:blank");
  await open(route);
  await settled(page);
}

// Returns the hash of all events up to the cursor. The session must be paused.
export async function digest(page) {
  await settled(page);
  return page.locator("[data-test=session][data-digest]").getAttribute("data-digest");
}

export async function settled(page) {
  await rendered(page);
  await page.locator("[data-settled=true]").waitFor({ timeout: 120_000 });
  await rendered(page);
}

export async function type(page, ...names) {
  for (const name of names) await rendered(page).then(() => page.keyboard.press(name));
  await rendered(page);
}

export async function keys(page, ...names) {
  await rendered(page);
  await part(page, "arena").focus();
  await type(page, ...names);
}

// Presses Enter in the dialog that a key has opened. The first dialog takes no keys until its code has loaded.
export async function confirmDialog(page) {
  await part(page, "action-dialog").waitFor();
  await type(page, "Enter");
}

// A node shows one value, and its menu has the others.
export async function hasFact(page, name, text) {
  await node(page, name).click();
  await says(page, "facts", text);
  await page.keyboard.press("Escape");
}

// Returns the route of the link.
export async function copyLink(page) {
  await button(page, "Copy link").click();
  await says(page, "session-status", "Link copied");
  return new URL(await page.evaluate(() => navigator.clipboard.readText())).hash;
}

// Starts the open step and skips to its result. One script checks and clicks, because the step may end in between.
// After the viewer's own action, a link has taken the place of the big button, and comes before it.
export async function playStep(page) {
  await part(page, "script").or(part(page, "proceed")).first().click();
  await settled(page);
  await page.evaluate(() => document.querySelector("[data-phase=running] [data-test=proceed]")?.click());
  await page.locator("[data-phase=reached], [data-phase=missed]").waitFor();
}

// Runs in the page, and returns whether it has pressed the big button.
function pressUnlessEnded(step) {
  const guide = document.querySelector("[data-test=guide]");
  const hasEnded = Number(guide.dataset.step) >= step && ["reached", "missed"].includes(guide.dataset.phase);
  if (!hasEnded) guide.querySelector("[data-test=proceed]").click();
  return !hasEnded;
}

// Skips through a demo from its start, and returns the digest and the sentence at the end of each step.
export async function playAllSteps(page) {
  const ends = [];
  const total = Number(await part(page, "guide").getAttribute("data-steps"));
  for (let step = 1; step <= total; step += 1) {
    while (await page.evaluate(pressUnlessEnded, step)) await settled(page);
    ends.push({ digest: await digest(page), text: await part(page, "step-result").textContent() });
  }
  return ends;
}

// Fills in fields of the sandbox, by their labels.
export async function configure(page, fields) {
  await page.locator("form.setup").waitFor();
  await page.locator(".setup details").evaluateAll((all) => all.forEach((details) => (details.open = true)));
  for (const [label, value] of Object.entries(fields)) {
    const field = page.locator(`:is(.setup, .session-verdict) [name$="${label}"]`);
    if (value === true) await field.check();
    else if (typeof value === "string") await field.selectOption(value);
    else await field.fill(String(value)).then(() => field.blur());
    await settled(page);
  }
}

export async function centre(page, name) {
  await painted(page);
  const { x, y, width, height } = await node(page, name).locator(".glyph-body").boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

// Keeps the page from saving an offline copy, which would fetch and serve files behind a test's back.
export const withoutOfflineCopy = (context) => context.addInitScript(() => delete Navigator.prototype.serviceWorker);

// The editor must be open.
export async function replayWith(page, text) {
  await page.locator("[data-test=editor][data-state=ready]").waitFor();
  if (text) await setProgram(page, text);
  await button(page, "Replay with this code").click();
  await settled(page);
}

export const link = (page, name) => page.getByRole("link", { name }).first();

// Moves the slider to this share of the run.
export async function seek(page, share) {
  await page.locator(".scrubber-input").fill(String(Math.round(share * 1000)));
  await rendered(page);
}
