// Tests that the embeds of demos are readable in a phone's window, at every step, and show one view at a time.

import { painted } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { demoFrame, element, iframe, openEmbed, withStyles } from "../support/host.mjs";
import { demos, sample } from "../support/sample.mjs";
import { WHOLE, button, node, openSession, part, playStep, settled } from "../support/session.mjs";

// A screen of 390x844 has this window between the browser's bars.
const PHONE_WINDOW = { viewport: { width: 390, height: 664 }, hasTouch: true };

// Returns a sentence for each label that is too small, cut off or covered, and for each part that must be scrolled.
function problems(session) {
  const texts = [...session.querySelectorAll(".arena text, .drawing text")];
  const shown = texts.filter((text) => text.textContent.trim() && text.checkVisibility({ opacityProperty: true, visibilityProperty: true }));
  const labels = shown.map((text) => {
    const { left, right, top, bottom, height } = text.getBoundingClientRect();
    // The box of Plex Sans is 1.3 em high, and its capitals take about the middle 0.7 em.
    const slack = (height * 0.3) / 1.3;
    const size = Number.parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a;
    const box = text.closest(".arena, .cluster-picture").getBoundingClientRect();
    return { name: `"${text.textContent}"`, size, box, left: left + 2, right: right - 2, top: top + slack, bottom: bottom - slack };
  });
  const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  const isCut = ({ box, left, right, top, bottom }) => left < box.left || right > box.right || top < box.top || bottom > box.bottom;
  const scrolled = [document.documentElement, ...session.querySelectorAll(".guide-body, .cluster-picture")].filter((one) => one.scrollHeight > one.clientHeight + 1);
  return [
    ...(labels.length ? [] : ["there is no label"]),
    // A box of a fractional height scales its drawing by up to half a pixel in 72.
    ...labels.filter(({ size }) => size < 11 * (1 - 0.5 / 72)).map(({ name, size }) => `${name} has ${size.toFixed(1)} px`),
    ...labels.filter(isCut).map(({ name }) => `${name} is cut off`),
    ...labels.flatMap((one, index) => labels.slice(0, index).filter((other) => overlap(one, other)).map(({ name }) => `${name} covers ${one.name}`)),
    ...(new Set(shown.map((text) => Boolean(text.closest(".arena")))).size > 1 ? ["the cluster and the data are both shown"] : []),
    ...scrolled.map((one) => `${one.className} scrolls`),
  ];
}

// Returns the names of the visible views.
const viewsOf = (frame) => frame.locator(":is(.arena, .cluster-picture)").evaluateAll((views) => {
  const isShown = (view) => view.checkVisibility({ opacityProperty: true, visibilityProperty: true });
  return views.filter(isShown).map((view) => (view.matches(".arena") ? "cluster" : "data"));
});

async function problemsOfSteps(frame) {
  const found = [];
  async function measure(when) {
    // The arena follows the size of the picture, which follows that of the scene.
    await painted(frame).then(() => painted(frame));
    found.push(...(await part(frame, "session").evaluate(problems)).map((problem) => `${when}: ${problem}`));
  }
  await frame.evaluate(() => document.fonts.ready);
  for (let step = 1; (await part(frame, "guide").getAttribute("data-phase")) !== "finished"; step += 1) {
    const questions = await frame.locator(".guide-question p").allTextContents();
    await measure(`before step ${step}`);
    const views = await viewsOf(frame);
    await playStep(frame);
    await measure(`after step ${step}`);
    if (`${await viewsOf(frame)}` !== `${views}`) found.push(`step ${step} has changed its view`);
    await expect(frame.locator(".guide-question p:visible")).toHaveText(questions);
    await part(frame, "proceed").click();
    await settled(frame);
  }
  return found;
}

test("the still of a pair shows its pictures whole", async ({ page, site, openArticle }) => {
  await openArticle(`<style>body { margin: 0 16px }</style>${element(site, "demo=reliable-broadcast step=2")}`, withStyles(site));
  const pictures = page.frameLocator("iframe").locator("#still .for-narrow .cluster-picture");
  await expect(pictures).toHaveCount(2);
  // The scene crops 6 px of a drawing's margin at its top and at its bottom.
  const fits = (box) => box.querySelector(".drawing").getBoundingClientRect().height <= box.getBoundingClientRect().height + 2 * 6 + 1;
  for (const picture of await pictures.all()) expect(await picture.evaluate(fits)).toBe(true);
}, { ...PHONE_WINDOW, stills: true });

const EMBEDS = {
  element: (site, slug) => element(site, `demo=${slug} speed=2000`),
  "plain frame": (site, slug) => iframe(site, `#/demo/${slug}?view=embed&speed=2000`),
};

// These have the least room: a pair with two pictures, a pair with long questions, and a cluster in tiers with two pictures.
const TIGHTEST = ["pbft", "phantoms", "load-balancer"];

for (const slug of new Set([...TIGHTEST, ...sample(demos, 3, "demos/")])) {
  for (const [kind, markup] of Object.entries(EMBEDS)) {
    const register = slug === TIGHTEST[0] && kind === "plain frame" ? test.always : test;
    register(`the ${kind} of ${slug} fits a phone's window, with no label under 11 px`, async ({ page, site, openArticle }) => {
      await openArticle(`<style>body { margin: 0 16px }</style>${markup(site, slug)}`, withStyles(site));
      const frame = await demoFrame(page);
      await expect(page.locator("iframe")).toBeInViewport(WHOLE);
      expect(await problemsOfSteps(frame)).toEqual([]);
    }, PHONE_WINDOW);
  }
}

const expectViews = (page, views) => expect.poll(() => viewsOf(page)).toEqual(views);

test("on a phone, the other view is one press away until the next step, and a wide frame has both", async ({ page, open }) => {
  await openEmbed({ page, open }, "#/demo/raft-election?view=embed&step=2&speed=2000");
  await expectViews(page, ["cluster"]);
  await button(page, "Data only").click();
  await playStep(page);
  await expectViews(page, ["data"]);
  await part(page, "proceed").click();
  await expectViews(page, ["cluster"]);
  await expect(button(page, "As text")).toBeHidden();
  await button(page, "Legend and text").click();
  await button(page, "As text").click();
  await expect(part(page, "cluster-text")).toBeVisible();
  await page.setViewportSize({ width: 700, height: 664 });
  await expectViews(page, ["cluster", "data"]);
  await expect(button(page, "Legend")).toBeVisible();
}, PHONE_WINDOW);

test("on a phone, both sides of a pair show the same view, also on the demo's page", async ({ page, open }) => {
  await openSession({ page, open }, "#/demo/pbft?step=4&speed=2000");
  await playStep(page);
  const titles = page.locator(".drawing .d-title");
  await expect(titles).toHaveText([/^Requests/, /^Requests/]);
  expect(await part(page, "session").evaluate(problems)).not.toContainEqual(expect.stringMatching(/ px$/));
  await button(page, "Next picture").click();
  await expect(titles).toHaveText([/^The view change/, /^The view change/]);
  await button(page, "Cluster only").click();
  await expectViews(page, ["cluster", "cluster"]);
  // The arena takes the click, and finds the node by its position.
  await node(page, "n2").first().locator(".glyph-body").click({ force: true });
  await page.getByRole("menuitem", { name: "Crash" }).first().click();
  await node(page, "n2", "[data-status=crashed]").first().waitFor();
  await settled(page);
  await expectViews(page, ["cluster", "cluster"]);
}, PHONE_WINDOW);

test("on a phone, the parameter show overrides the view of a step", async ({ page, open }) => {
  for (const [show, views] of [["both", ["cluster", "data"]], ["picture", ["data"]], ["cluster", ["cluster"]]]) {
    await openEmbed({ page, open }, `#/demo/stale-cache?view=embed&step=3&show=${show}`);
    await expectViews(page, views);
  }
}, PHONE_WINDOW);

test("on a phone, a still shows the view that its player will show", async ({ page, open }) => {
  const seen = async () => ({ views: await viewsOf(page), titles: await page.locator(".cluster-picture:visible .d-title").allTextContents() });
  // A loop would load its player by itself, while the test reads the still.
  const figures = ["stale-cache?controls=play&steps=3", "gossip?controls=play&steps=2", "stale-cache?controls=play&steps=3&show=both"];
  for (const address of ["gossip?step=2", "stale-cache?step=3", "pbft?step=4", ...figures]) {
    await page.goto("about:blank");
    await open(`#/demo/${address}&view=embed`);
    await page.locator("[data-still=usable]").waitFor({ state: "attached" });
    const still = await seen();
    expect(still.views, address).not.toEqual([]);
    await page.evaluate(() => dispatchEvent(new Event("focusin")));
    await page.locator("html:not([data-still]) [data-settled=true]").waitFor();
    await expect.poll(seen, { message: address }).toEqual(still);
  }
}, { ...PHONE_WINDOW, stills: true });
