// Tests embeds in an article on another site, whose Content-Security-Policy is strict.

import assert from "node:assert/strict";
import { program, run, setProgram } from "../support/course.mjs";
import { MOVING, painted, rendered, takeOverFrames } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { ARTICLE, demoFrame, element, frameOf, iframe } from "../support/host.mjs";
import { WITH_COPY } from "../support/offline.mjs";
import { RAFT, WHOLE, button, clockMoves, digest, openSession, part, phase, playStep } from "../support/session.mjs";
import { ECHO } from "../support/work.mjs";

const SANDBOX = 'sandbox="allow-scripts"';
const SLOW = `${RAFT}?view=embed&speed=2000`;
const GAP = "<br>".repeat(800);

const playing = (frame, value) => frame.locator(`[data-playing=${value}]`).waitFor();
const setAttribute = (page, ...pair) => page.locator("netsplit-demo").evaluate((demo, pair) => demo.setAttribute(...pair), pair);

// Returns when the receiver has handled the message. `target` finds the receiver's window from the sender's.
async function post(sender, target, receiver, message) {
  await receiver.evaluate(() => {
    globalThis.delivery = new Promise((resolve) => addEventListener("message", ({ data }) => data.isTest && resolve()));
  });
  const window = await sender.evaluateHandle(target);
  await sender.evaluate(([{ to }, message]) => to.postMessage({ ...message, isTest: true }, "*"), [window, message]);
  await receiver.evaluate(() => globalThis.delivery).then(() => rendered(receiver));
}

test.always("both forms, sandboxed or not, follow all parameters and leave the focus alone", async ({ page, site, open, openArticle }) => {
  const query = "step=2&seed=7&speed=20&theme=dark&accent=fc0&controls=full";
  await openSession({ page, open }, `${RAFT}?step=2&seed=7`);
  const expected = await digest(page);
  for (const sandbox of ["", SANDBOX]) {
    const attributes = `demo=raft-election ${query.replaceAll("&", " ")} ${sandbox}`;
    await openArticle(`<input autofocus>${iframe(site, `${RAFT}?view=embed&${query}`, sandbox)}${element(site, attributes)}`);
    const frames = [await demoFrame(page, 0), await demoFrame(page, 1)];
    await page.getByText("Fallback").waitFor({ state: "hidden" });
    await expect(page.locator("input")).toBeFocused();
    for (const frame of frames) {
      assert.equal(await frame.evaluate(() => origin), sandbox ? "null" : site.origin);
      assert.equal(await digest(frame), expected);
      await expect(frame.getByLabel("Speed")).toHaveValue("20");
      await expect(frame.locator("[data-theme=dark] [data-test=proceed]")).toHaveCSS("background-color", "rgb(255, 204, 0)");
      await button(frame, "Edit the code").waitFor();
      await playStep(frame).then(() => phase(frame, 2, "reached"));
    }
  }
}, ARTICLE);

function blockStorage() {
  const get = () => { throw new DOMException("denied", "SecurityError"); };
  for (const name of ["localStorage", "sessionStorage", "caches"]) Object.defineProperty(window, name, { get });
}

const TASK_FORMS = {
  "a sandboxed frame": (site) => iframe(site, `#/${ECHO}?view=embed&seed=7&speed=20&controls=none`, SANDBOX),
  "an element": (site) => element(site, `task=${ECHO} seed=7 speed=20 controls=none`),
};
for (const [name, form] of Object.entries(TASK_FORMS)) {
  test(`a task in ${name} is solved without storage, and the article stays in place`, async ({ page, site, context, openArticle }) => {
    await context.addInitScript(blockStorage);
    await openArticle("<br>".repeat(20) + form(site) + GAP);
    const frame = await frameOf(page.locator("iframe"));
    await frame.locator("[data-test=editor][data-state=ready]").waitFor();
    await painted(frame);
    assert.equal(await page.evaluate(() => document.activeElement.tagName), "BODY");
    await setProgram(frame, program(ECHO, "solution"));
    await frame.getByText("Couldn't save your code").waitFor();
    await run(frame);
    await frame.locator("[data-test~=solved]").waitFor();
    await expect(frame.locator("[data-test=seed-input]")).toHaveValue("7");
    await expect(frame.getByLabel("Speed")).toHaveValue("20");
    await painted(page);
    assert.equal(await page.evaluate(() => scrollY), 0);
  }, ARTICLE);
}

test("of four demos on a page only the last started one runs, and none loads the course", async ({ page, site, openArticle }) => {
  const elements = ["", SANDBOX].map((sandbox) => element(site, `demo=raft-election speed=2000 ${sandbox}`));
  await openArticle(iframe(site, SLOW) + iframe(site, SLOW, SANDBOX) + elements.join(""));
  const frames = await Promise.all([0, 1, 2, 3].map((index) => demoFrame(page, index)));
  for (const index of [0, 1, 2, 3, 0]) {
    await button(frames[index], "Play").click();
    for (const frame of frames) await playing(frame, frame === frames[index]);
  }
  assert.deepEqual(site.requests.filter((path) => /netsplit-worker|editor|files\.json|service-worker/.test(path)), []);
}, { viewport: { width: 716, height: 2500 }, ...WITH_COPY });

test("a demo loads when it comes near, and its clock stands while it is out of sight", async ({ page, site, openArticle }) => {
  await openArticle(GAP + element(site, "demo=raft-election controls=none"));
  await page.locator("iframe").waitFor();
  await painted(page);
  assert.deepEqual(site.requests, ["/embed.js"]);
  await page.addInitScript(takeOverFrames);
  await page.locator("iframe").scrollIntoViewIfNeeded();
  const frame = await demoFrame(page);
  await button(frame, "Start the cluster").click();
  await expect.poll(() => clockMoves(frame)).toBe(true);
  await page.evaluate(() => scrollTo(0, 0));
  await expect.poll(() => clockMoves(frame)).toBe(false);
  await page.locator("iframe").scrollIntoViewIfNeeded();
  await expect.poll(() => clockMoves(frame)).toBe(true);
}, MOVING);

test("without controls, each press of Play runs one step, and then the first one again", async ({ page, open }) => {
  const ends = [];
  for (const step of [3, 4, 1]) {
    await openSession({ page, open }, `#/demo/gossip?step=${step}`);
    await playStep(page);
    ends.push(await digest(page));
  }
  await openSession({ page, open }, "#/demo/gossip?view=embed&controls=none&step=3&speed=2");
  for (const end of ends) {
    await button(page, "Play").click();
    await page.locator(`[data-digest="${end}"]`).waitFor();
  }
  await openSession({ page, open }, "#/demo/gossip?view=embed&controls=none&speed=2");
  await button(page, "Start the cluster").click();
  await page.locator(`[data-digest="${ends[2]}"]`).waitFor();
}, MOVING);

test("the element takes heights only from its own frame, and clamps them", async ({ page, site, openArticle }) => {
  await openArticle(`<iframe></iframe>${element(site)}`);
  const [frame, stranger] = [await demoFrame(page, 1), await frameOf(page.locator("body > iframe"))];
  const expectHeight = (height) => expect(page.locator("netsplit-demo iframe")).toHaveAttribute("height", height);
  await page.setViewportSize({ width: 390, height: 2000 });
  await page.locator("iframe[height='656']").waitFor();
  const cases = [[stranger, 400, "656"], [page, 400, "656"], [frame, "400", "656"], [frame, NaN, "656"], [frame, 1e9, "1200"], [frame, -5, "320"]];
  for (const [sender, wanted, expected] of cases) {
    await post(sender, () => ({ to: top }), page, { subject: "lti.frameResize", height: wanted });
    await expectHeight(expected);
  }
  await setAttribute(page, "height", "555");
  await expectHeight("555");
}, ARTICLE);

test("on a phone, the cluster, the step's text and its button stay in view together", async ({ page, site, openArticle }) => {
  for (const controls of ["steps", "full"]) {
    await openArticle(element(site, `demo=raft-election step=2 speed=2000 controls=${controls}`));
    const frame = await demoFrame(page);
    await part(frame, "proceed").click();
    await phase(frame, 2, "running");
    for (const selector of [".arena", ".guide-text", "[data-test=proceed]"]) await expect(frame.locator(selector)).toBeInViewport(WHOLE);
    await expect(part(frame, "run-picture")).toBeHidden();
    await button(frame, "Data only").click();
    await expect(part(frame, "drawing")).toBeInViewport(WHOLE);
  }
}, { viewport: { width: 390, height: 664 }, ...MOVING });

test("only the host can change the theme or pause a demo", async ({ page, site, openArticle }) => {
  await openArticle(`${iframe(site, SLOW)}<iframe></iframe>`);
  const [frame, stranger] = [await demoFrame(page), await frameOf(page.locator("iframe").nth(1))];
  await button(frame, "Play").click();
  for (const [sender, state] of [[stranger, "[data-theme=light] [data-playing=true]"], [page, "[data-theme=dark] [data-playing=false]"]]) {
    for (const type of ["netsplit:theme", "netsplit:playing", "netsplit:pause"]) {
      await post(sender, () => ({ to: top[0] }), frame, { type, theme: "dark" });
    }
    await frame.locator(state).waitFor();
  }
});

test("the element follows its attributes, and its link opens the site in a new tab", async ({ page, context, serveSite, openArticle }) => {
  const site = await serveSite({ base: "/some/path/" });
  await openArticle(element(site, "demo=gossip step=2"), { site });
  const frame = await demoFrame(page);
  await setAttribute(page, "theme", "dark");
  await frame.locator("[data-theme=dark]").waitFor();
  const [tab] = await Promise.all([context.waitForEvent("page"), frame.getByText("Open in Netsplit").click()]);
  await tab.waitForURL(`${site.url}#/demo/gossip?step=2`);
  await tab.close();
  await setAttribute(page, "step", "3");
  await phase(await demoFrame(page), 3, "ready");
});

test("if the sandbox forbids new tabs, the site opens in the frame", async ({ page, site, openArticle, expectProblem }) => {
  expectProblem(/allow-popups/);
  await openArticle(iframe(site, SLOW, SANDBOX));
  const frame = await demoFrame(page);
  await frame.getByText("Open in Netsplit").click();
  await frame.locator("html:not(.embed) .has-panel").waitFor();
  await part(frame, "more-button").waitFor();
});

test("if the host forbids frames, the fallback stays usable", async ({ page, site, openArticle, expectProblem }) => {
  expectProblem(/frame-src/);
  await openArticle(element(site), { policy: "frame-src 'none'" });
  await page.locator("iframe").waitFor();
  await page.getByText("Fallback").click();
});

test("three tasks in one article can all run, even if the browser's cache is too small", async ({ page, site, openArticle, allowProblem }) => {
  // Chromium reports this only if the downloads happen to overlap.
  allowProblem(/ERR_CACHE_WRITE_FAILURE/);
  await openArticle(iframe(site, `#/${ECHO}?view=embed&controls=none`).repeat(3));
  for (const index of [0, 1, 2]) {
    const frame = await frameOf(page.locator("iframe").nth(index));
    await run(frame);
    await frame.locator("[data-test~=verdict][data-tone=failed]").waitFor();
  }
}, ARTICLE);
