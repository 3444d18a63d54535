// Tests the saved copy of the site: reloads without a network, and the change to a new release.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { appendFileSync, cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { openTask, program, run, setProgram } from "../support/course.mjs";
import { holdDownloads } from "../support/delays.mjs";
import { temporaryFolder } from "../support/folders.mjs";
import { expect, test } from "../support/harness.mjs";
import { SIMULATOR, WITH_COPY, buildOf, waitUntilSaved } from "../support/offline.mjs";
import { dist } from "../support/paths.mjs";
import { ECHO, openTab, waitForProgram } from "../support/work.mjs";

const downloadsOf = (site, name) => site.requests.filter((path) => path.endsWith(name)).length;

function copyOfSite() {
  const root = temporaryFolder();
  cpSync(dist, root, { recursive: true, filter: (file) => !/\.(br|gz|xml)$|previews$/.test(file) });
  return root;
}

function listPages(root, pages) {
  const manifest = join(root, "files.json");
  writeFileSync(manifest, JSON.stringify({ ...JSON.parse(readFileSync(manifest)), pages }));
}

// Changes a file of the site in `root`, and stamps the site again.
function release(root) {
  const rewrite = (name, change) => writeFileSync(join(root, name), change(readFileSync(join(root, name), "utf8")));
  const { build, pages } = JSON.parse(readFileSync(join(root, "files.json")));
  rewrite("index.html", (html) => html.replaceAll(build, "{build}"));
  for (const name of ["netsplit-worker.js", "netsplit-live-worker.js", "netsplit-home-worker.js"]) rewrite(name, (glue) => glue.replace(/^.*\n/, ""));
  rewrite("generated/editor.js", (script) => `${script}\nglobalThis.isNewRelease = true;`);
  for (const name of ["single.template", "page.template"]) rmSync(join(root, name), { force: true });
  const stamp = fileURLToPath(new URL("../../../www/stamp.mjs", import.meta.url));
  execFileSync(process.execPath, [stamp], { env: { TRUNK_STAGING_DIR: root } });
  listPages(root, pages);
}

test("after one visit and one download of the simulator, tasks run without a server", async ({ context, serveSite }) => {
  const site = await serveSite({ base: "/some/sub%20path/" });
  const page = await openTab(context, site);
  await setProgram(page, program(ECHO, "solution"));
  await waitUntilSaved(page, SIMULATOR);
  assert.equal(downloadsOf(site, SIMULATOR), 1);
  await site.close();
  await page.reload();
  await run(page);
  await page.locator("[data-test~=verdict][data-tone=passed]").waitFor();
  await openTask(page, (route) => page.goto(`${site.url}index.html?from=mail${route}`), "03-gossip/flood");
}, WITH_COPY);

test("the home page doesn't download simulator or tasks, and other pages of the host stay", async ({ page, open, site }) => {
  site.pages.set("/notes", '<!doctype html><link rel="icon" href="data:,"><h1>Notes</h1>');
  await open();
  await waitUntilSaved(page);
  assert.equal(downloadsOf(site, SIMULATOR), 0);
  assert.equal(downloadsOf(site, "03-gossip.pack") + downloadsOf(site, "search.pack"), 0);
  assert.equal((await page.goto(`${site.url}notes`)).fromServiceWorker(), false);
}, WITH_COPY);

test("a copy that the home page has begun waits while a task downloads the simulator", async ({ page, context, open, site }) => {
  const early = "netsplit-live-worker_bg.wasm";
  const releaseEarly = await holdDownloads(context, `**/${early}*`);
  const releaseSimulator = await holdDownloads(context, `**/${SIMULATOR}*`);
  await Promise.all([page.waitForRequest(new RegExp(early)), open()]);
  await Promise.all([page.waitForRequest(new RegExp(SIMULATOR)), openTask(page, open, ECHO)]);
  releaseEarly();
  await expect.poll(() => page.evaluate(async (file) => Boolean(await caches.match(netsplitAddress.root + file)), early)).toBe(true);
  // These round trips give a copy that doesn't wait the time for its next request.
  for (let trip = 0; trip < 10; trip += 1) await page.evaluate(async () => (await fetch("files.json")).text());
  assert.deepEqual(site.requests.filter((path) => path.startsWith("/parts/")), []);
  releaseSimulator();
  await waitUntilSaved(page, SIMULATOR);
}, WITH_COPY);

test("a reload starts a new release, and an open tab keeps its own", async ({ page, context, serveSite }) => {
  const root = copyOfSite();
  const site = await serveSite({ root });
  const tab = await openTab(context, site);
  await setProgram(tab, "# mine");
  await waitUntilSaved(tab, SIMULATOR);
  await page.goto(site.url);
  await page.locator(".chapter").first().waitFor();
  release(root);
  await tab.reload();
  await waitUntilSaved(tab, SIMULATOR);
  assert.notEqual(await buildOf(tab), await buildOf(page));
  await openTask(page, (route) => page.goto(site.url + route), ECHO);
  await page.locator("[data-scenario]").first().waitFor({ state: "attached" });
  assert.equal(await page.evaluate(() => globalThis.isNewRelease), undefined);
  assert.equal(downloadsOf(site, SIMULATOR), 2);
  await site.close();
  await page.reload();
  await waitForProgram(page, "# mine");
  await expect.poll(() => page.evaluate(() => globalThis.isNewRelease)).toBe(true);
}, WITH_COPY);

test("a half-uploaded release is not used offline, and old releases are deleted", async ({ page, serveSite }) => {
  const root = copyOfSite();
  const site = await serveSite({ root });
  for (let count = 0; count < 3; count += 1) {
    release(root);
    await page.goto(site.url);
    await waitUntilSaved(page);
  }
  await expect.poll(() => page.evaluate(() => caches.keys())).toHaveLength(2);
  const complete = await buildOf(page);
  release(root);
  appendFileSync(join(root, "generated/editor.js"), "// from another build");
  await Promise.all([page.waitForEvent("console", (message) => /editor.js is not from/.test(message.text())), page.reload()]);
  await site.close();
  await page.reload();
  await page.locator(".chapter").first().waitFor();
  assert.equal(await buildOf(page), complete);
}, WITH_COPY);

test("a visit to the home page renews the saved simulator", async ({ context, serveSite }) => {
  const root = copyOfSite();
  const site = await serveSite({ root });
  const page = await openTab(context, site);
  await waitUntilSaved(page, SIMULATOR);
  release(root);
  await page.goto(site.url);
  await waitUntilSaved(page, SIMULATOR);
  assert.equal(downloadsOf(site, SIMULATOR), 2);
}, WITH_COPY);

test("a page that a release has added opens without a network", async ({ page, serveSite }) => {
  const root = copyOfSite();
  const site = await serveSite({ root });
  listPages(root, []);
  await page.goto(site.url);
  await waitUntilSaved(page);
  release(root);
  listPages(root, ["demo/gossip"]);
  await page.reload();
  await waitUntilSaved(page);
  await site.close();
  for (const address of ["demo/gossip/", "demo/gossip/index.html"]) {
    await page.goto(site.url + address);
    await expect(page.locator("[data-settled=true]")).toBeVisible();
  }
}, WITH_COPY);

const OWN_PAGE = '<!doctype html><link rel="icon" href="data:,"><title>Mine</title>';
const pageWith = (status) => ({ status, type: "text/html", body: OWN_PAGE });
const onlyAtRoot = (respond) => (path) => (path === "/" ? respond() : pageWith(404));

// Saves the copy. The result lets something else respond in the site's place.
async function replaceableSite(page, serveSite, change = (content) => content) {
  const site = { respond: undefined };
  site.url = (await serveSite({ change: (content, path) => site.respond?.(path) ?? change(content, path) })).url;
  await page.goto(site.url);
  await waitUntilSaved(page);
  await page.goto("about:blank");
  return site;
}

const remains = (page) => page.evaluate(async () => [...(await navigator.serviceWorker.getRegistrations()), ...(await caches.keys())].length);

const OTHER_PROJECTS = {
  "has a page at every address": () => pageWith(200),
  "has an error page": onlyAtRoot(() => pageWith(500)),
  "is behind a proxy that fails": onlyAtRoot(() => pageWith(502)),
};

for (const [what, respond] of Object.entries(OTHER_PROJECTS)) {
  test(`the copy leaves the port to another project that ${what}`, async ({ page, serveSite, allowProblem }) => {
    allowProblem(/Failed to load resource/);
    const site = await replaceableSite(page, serveSite);
    site.respond = respond;
    await page.goto(site.url);
    assert.equal(await page.title(), "Mine");
    await expect.poll(() => remains(page)).toBe(0);
  }, WITH_COPY);
}

// The tests can reach only this computer, so the service worker is told another name for its host.
function asPublicHost(content, path) {
  if (path !== "/service-worker.js") return content;
  return { ...content, body: String(content.body).replace("location.hostname", '"course.example"') };
}

const MAINTENANCE = {
  "at every address": [asPublicHost, () => pageWith(200)],
  "in place of all files": [asPublicHost, onlyAtRoot(() => pageWith(200))],
  "in place of a local start page": [undefined, (path) => (path === "/" ? pageWith(200) : undefined)],
};

for (const [where, [host, respond]] of Object.entries(MAINTENANCE)) {
  test(`the copy outlasts a page about maintenance ${where}`, async ({ page, serveSite, allowProblem }) => {
    allowProblem(/Failed to load resource/);
    const site = await replaceableSite(page, serveSite, host);
    site.respond = respond;
    await page.goto(site.url, { waitUntil: "networkidle" });
    assert.equal(await page.title(), "Mine");
    site.respond = () => pageWith(503);
    await page.reload();
    await page.locator(".chapter").first().waitFor();
  }, WITH_COPY);
}

test("the copy gives way to another project that responds late", async ({ page, serveSite, allowProblem }) => {
  allowProblem(/Failed to load resource/);
  const site = await replaceableSite(page, serveSite);
  let resume;
  const response = new Promise((resolve) => (resume = () => resolve(pageWith(200))));
  site.respond = () => response;
  await page.goto(site.url, { waitUntil: "commit" });
  await page.locator(".chapter").first().waitFor();
  resume();
  await expect(page).toHaveTitle("Mine");
}, WITH_COPY);

test("the copy stands in for a host that is down, but not for a local program's error", async ({ page, serveSite, allowProblem }) => {
  allowProblem(/Failed to load resource/);
  const site = await replaceableSite(page, serveSite);
  site.respond = () => pageWith(500);
  await page.goto(site.url);
  assert.equal(await page.title(), "Mine");
  site.respond = () => pageWith(503);
  await page.reload();
  await page.locator(".chapter").first().waitFor();
}, WITH_COPY);
