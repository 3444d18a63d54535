// Tests the prerendered pages, and how the app takes their place.

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { timeRunInWorker } from "../../../benches/browser/worker.mjs";
import { run } from "../support/course.mjs";
import { holdDownloads } from "../support/delays.mjs";
import { expect, test } from "../support/harness.mjs";
import { ARTICLE, demoFrame, element, frameOf, wake } from "../support/host.mjs";
import { SIMULATOR, WITH_COPY, waitUntilSaved } from "../support/offline.mjs";
import { dist } from "../support/paths.mjs";
import { CLIPBOARD, LAPTOP, PHONE, button, link, phase, says } from "../support/session.mjs";

const STILLS = { stills: true };
const LESSON = "16-indexes/btree-insert";
// A page without a description gets that of the site, which suits only the licences.
const OWN_DESCRIPTION = /"description" content="(?!Learn distributed systems by building them)[^"]{20}/;

const read = (...path) => readFileSync(join(dist, ...path), "utf8");
const handedOver = (page) => expect(page.locator("#still, .boot")).toHaveCount(0);
const holdWebAssembly = (page) => holdDownloads(page, /\.wasm/);

test.always("every page has its own title, a description and a preview, and its links lead to pages", () => {
  const [{ pages }, sitemap, titles] = [JSON.parse(read("files.json")), read("sitemap.xml"), new Set()];
  expect(pages).toEqual(expect.arrayContaining([LESSON, "16-indexes", "projects/broadcast", "demo/paxos", "manual/node", "incidents"]));
  const problems = pages.flatMap((route) => {
    const html = read(route, "index.html");
    if (html.includes('content="noindex"')) return [];
    titles.add(html.match(/<title>(.*?)</)[1]);
    const targets = [...html.matchAll(/<a [^>]*href="(\.[^"#]*)/g)].map(([, path]) => join(route, path, "index.html"));
    const missing = [...targets, html.match(/previews\/\w+\.png/)[0]].filter((path) => !existsSync(join(dist, path)));
    const lacking = [/<h1/, /\/(?!license-)/.test(route) ? OWN_DESCRIPTION : /"description"/].filter((pattern) => !pattern.test(html));
    return [...missing, ...lacking, ...(sitemap.includes(`${route}/</loc>`) ? [] : ["sitemap"])].map((problem) => `${route}: ${problem}`);
  });
  expect(problems).toEqual([]);
  expect(titles.size).toBeGreaterThan(0.95 * pages.length);
});

test("without JavaScript, a reader gets from a track to a lesson with its figure", async ({ page, serveSite }) => {
  const site = await serveSite({ base: "/some/sub%20path/" });
  await page.goto(`${site.url}16-indexes/`);
  await page.locator(`.tasks a[href$="${LESSON}/"]`).click();
  await expect(page.locator(".lesson h1")).toBeInViewport();
  await expect(page.locator(".lesson-figure").first().getByRole("img")).toHaveCount(1);
  await expect(page.locator(".editor")).toBeHidden();
  await page.goto(`${site.url}projects/broadcast/`);
  await link(page, "Partitions").click();
  await expect(page.locator("h2:has(a[name='?stage=3'])")).toBeInViewport();
  await page.goto(`${site.url}demo/raft-election/`);
  await expect(page.locator(".demo-text li")).toHaveCount(6);
  await expect(page.locator(".demo-text img")).toHaveJSProperty("naturalWidth", 800);
}, { ...STILLS, javaScriptEnabled: false });

const PLACES = [[`${LESSON}/`, ".lesson h2"], [`#/${LESSON}`, ".lesson h2"], ["manual/cluster/", "article h2"], ["16-indexes/", "main h2"], ["", "main h2"]];

for (const [name, screen] of Object.entries({ laptop: LAPTOP, phone: PHONE })) {
  test(`on a ${name}, the text stays in its place when the app takes over`, async ({ context, site }) => {
    for (const [address, selector] of PLACES) {
      const page = await context.newPage();
      const release = await holdWebAssembly(page);
      await page.goto(site.url + address, { waitUntil: "domcontentloaded" });
      const headings = page.locator(selector);
      await headings.first().waitFor();
      await page.locator("details").evaluateAll((all) => all[0]?.setAttribute("open", ""));
      await headings.last().scrollIntoViewIfNeeded();
      const places = () => headings.evaluateAll((all) => document.fonts.ready.then(() => all.map((heading) => Math.round(heading.getBoundingClientRect().y))));
      const before = await places();
      await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
      release();
      await handedOver(page);
      await expect.poll(places, { message: address, timeout: 30_000 }).toEqual(before);
      await page.close();
    }
  }, { ...STILLS, ...screen, colorScheme: "dark" });
}

test("the poster of a task stands in the run's place before the app starts, and stays there", async ({ page, open }) => {
  const release = await holdWebAssembly(page);
  await open(`${LESSON}/`);
  const places = () => Promise.all([".run-at-rest > .drawing", ".editor-pane"].map((selector) => page.locator(selector).boundingBox()));
  await expect(page.locator(".run-at-rest > .drawing")).toBeInViewport();
  await page.evaluate(() => document.fonts.ready);
  const before = await places();
  release();
  await handedOver(page);
  expect(await places()).toEqual(before);
}, { ...STILLS, ...LAPTOP });

test("from a page's address, the app goes on with such addresses and no reload", async ({ page, serveSite }) => {
  const site = await serveSite({ base: "/some/sub%20path/" });
  await page.goto(`${site.url}demo/gossip/?step=2`);
  await phase(page, 2, "ready");
  await expect(page).toHaveURL(`${site.url}demo/gossip/#?step=2`);
  await button(page, "Copy link").click();
  await says(page, "session-status", "Link copied");
  expect(await page.evaluate(() => navigator.clipboard.readText())).toContain(`${site.url}demo/gossip/#?speed=`);
  await link(page, "Netsplit").click();
  await expect(page).toHaveURL(site.url);
  await page.locator(".chapter a").nth(1).click();
  await expect(page).toHaveURL(`${site.url}01-messages/overlap/#?road=short`);
  await run(page);
  await page.evaluate(() => history.go(-2));
  await phase(page, 2, "ready");
  expect(site.requests.filter((path) => /(\/|\.html)$/.test(path))).toHaveLength(1);
}, { ...STILLS, ...CLIPBOARD });

test("a page's address opens without a server, with its parameters", async ({ page, open, site }) => {
  await open("projects/broadcast/#?stage=2");
  await waitUntilSaved(page, SIMULATOR);
  await site.close();
  await page.reload();
  await says(page, "stage-brief", "Stage 2");
}, { ...STILLS, ...WITH_COPY });

test("a lesson stays readable in a browser without WebAssembly", async ({ page, open }) => {
  await page.addInitScript(() => delete globalThis.WebAssembly);
  await open(`${LESSON}/`);
  await expect(page.getByRole("alert")).toContainText("can't run WebAssembly");
  await expect(page.locator(".lesson h1")).toBeVisible();
}, STILLS);

test("an embed shows its cluster before any WebAssembly, and loads only its demo", async ({ page, site, openArticle }) => {
  const release = await holdWebAssembly(page);
  await openArticle(element(site));
  const frame = await frameOf(page.locator("iframe:not([inert])"));
  const node = frame.locator(".arena [data-process=n1] .glyph-body").first();
  await expect(frame.locator(".guide-text")).toBeVisible();
  const before = await node.boundingBox();
  release();
  await handedOver(await demoFrame(page));
  expect(await node.boundingBox()).toEqual(before);
  const large = site.requests.filter((path) => /\.(wasm|pack)$|editor/.test(path));
  expect(large.sort()).toEqual(["/netsplit-player_bg.wasm"]);
}, { ...STILLS, ...ARTICLE });

for (const [task, program, origin] of [
  ["25-time/causal-broadcast", "solution", "a correct program"],
  ["projects/broadcast", "solution", "a correct program"],
  ["incidents/twin-pods", "solution", "the faulty program"],
]) {
  test(`the live run of ${task} shows its poster before any WebAssembly, and loads no editor`, async ({ page, site, openArticle }) => {
    const release = await holdWebAssembly(page);
    await openArticle(element(site, `task="${task}" program="${program}"`));
    const frame = await frameOf(page.locator("iframe:not([inert])"));
    await expect(frame.locator(".run-poster .drawing")).toBeVisible();
    await expect(frame.locator(".run-poster figcaption")).toContainText(origin);
    await expect(frame.locator(".lesson")).toHaveCount(0);
    await expect(frame.locator("#still")).toHaveAttribute("data-files", /netsplit-worker_bg/);
    release();
    await handedOver(await demoFrame(page));
    await expect(frame.locator(".run-poster")).toHaveCount(0);
    expect(site.requests.filter((path) => /generated\/editor|glossary/.test(path))).toEqual([]);
  }, { ...STILLS, ...ARTICLE });
}

test("the page of a live run never shows the lesson, and only that of the solution has a poster until Python arrives", async ({ page, site, open }) => {
  await page.route(/netsplit-worker_bg/, () => {});
  await page.addInitScript(() => new MutationObserver(() => (globalThis.hadStill ||= document.documentElement.hasAttribute("data-still")))
    .observe(document, { subtree: true, attributeFilter: ["data-still"] }));
  await open(`${LESSON}/#?program=solution`);
  await says(page, "poster", "Recorded from a run of a correct program");
  await open(`${LESSON}/#?program=starter`);
  await expect(page.locator("h1")).toContainText("Starter");
  await expect(page.locator("[data-test=poster]")).toHaveCount(0);
  expect(await page.evaluate(() => globalThis.hadStill)).toBeFalsy();
  expect(site.requests.filter((path) => path.includes("generated/editor"))).toEqual([]);
}, STILLS);

for (const [address, selector] of [["demo/raft-election?step=3", ".guide-body"], ["projects/broadcast?stage=2", ".lesson .prose"]]) {
  test(`an embed of ${address} has the app's text before any WebAssembly`, async ({ page, open }) => {
    const release = await holdWebAssembly(page);
    await open(`#/${address}&view=embed`);
    const text = page.locator(selector).first();
    await expect(text).toBeVisible();
    const before = await text.textContent();
    release();
    await text.dispatchEvent("click");
    await handedOver(page);
    await expect(text).toHaveText(before);
  }, STILLS);
}

test("at an unusual size, the app's nodes start where those of the page were", async ({ page, open }) => {
  const release = await holdWebAssembly(page);
  await open("#/demo/raft-election?view=embed");
  const centre = async () => {
    const { x, y, width, height } = await page.locator(".arena [data-process=n1] .glyph-body").first().boundingBox();
    return [x + width / 2, y + height / 2];
  };
  await page.locator(".guide-text").waitFor();
  const [x, y] = await centre();
  const distance = () => centre().then((now) => Math.hypot(now[0] - x, now[1] - y));
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Animation.setPlaybackRate", { playbackRate: 0 });
  release();
  await wake(page);
  await handedOver(page);
  expect(await distance()).toBeLessThan(2);
  await devtools.send("Animation.setPlaybackRate", { playbackRate: 1 });
  await expect.poll(distance).toBeGreaterThan(10);
}, { ...STILLS, viewport: { width: 1100, height: 520 }, reducedMotion: "no-preference" });

test("on a slow connection, a lesson says why its buttons wait", async ({ page, open }) => {
  await page.clock.install();
  const release = await holdWebAssembly(page);
  await open(`${LESSON}/`);
  await page.evaluate(() => document.fonts.ready);
  const heading = await page.locator("#still h1:not([hidden])").boundingBox();
  await page.clock.fastForward(11_000);
  await expect(page.locator("#still").getByText("Still loading")).toBeInViewport();
  expect(await page.locator("#still h1:not([hidden])").boundingBox()).toEqual(heading);
  // This fails if the bar with Run covers the notice.
  await page.getByText("Still loading").hover();
  release();
  await expect(page.getByText("Still loading")).toHaveCount(0);
}, { ...STILLS, ...PHONE });

test("a lesson stays readable below the notice if its track can't be loaded", async ({ page, open, allowProblem }) => {
  allowProblem(/Failed to load resource/);
  await page.route(/packs\/\d/, (route) => route.abort());
  await open(`${LESSON}/`);
  const retry = page.locator("[data-test=load-failed]").getByRole("button");
  await retry.hover();
  await expect(page.locator("#still .lesson h1")).toBeInViewport();
  await page.unroute(/packs\/\d/);
  await retry.click();
  await handedOver(page);
  await expect(page.locator(".lesson h1")).toBeVisible();
}, STILLS);

test("the worker that has loaded the simulator also runs the first program", async ({ page, open, site }) => {
  await open("01-messages/echo/");
  await page.locator("[data-scenario]").first().waitFor({ state: "attached" });
  await run(page);
  // The other one is the spare.
  await expect.poll(() => page.workers().length).toBe(2);
  // After a failure of that worker, the app would download the simulator again.
  expect(site.requests.filter((path) => path === "/netsplit-worker_bg.wasm")).toHaveLength(1);
}, STILLS);

test("the run that warms up the simulator passes", async ({ page, open }) => {
  await open("#/course");
  expect(await timeRunInWorker(page, [...readFileSync(join(dist, "generated/warm-up.bin"))])).toBeGreaterThan(0);
});
