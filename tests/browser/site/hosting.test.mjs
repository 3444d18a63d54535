// Tests the site on different hosts, and the files that the build adds for them: 404.html and the compressed copies.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { temporaryFolder } from "../support/folders.mjs";
import { expect, test } from "../support/harness.mjs";
import { element } from "../support/host.mjs";
import { dist } from "../support/paths.mjs";
import { part, phase } from "../support/session.mjs";

const htmlFile = (status, ...path) => ({ status, type: "text/html", body: readFileSync(join(dist, ...path)) });

// As Vercel and Firebase can, this host redirects `folder/` and `folder/index.html` to `folder`.
function withoutSlashes(content, path) {
  const folder = path.replace(/\/(index\.html)?$/, "");
  if (folder !== path) return { status: 301, type: "text/plain", moreHeaders: { Location: folder } };
  return /^\/lab[\w/-]*$/.test(path) ? htmlFile(200, path.slice("/lab".length), "index.html") : content;
}

const withoutFolderPages = (content, path) => (path.endsWith("/") ? htmlFile(404, "404.html") : content);

for (const [name, change] of Object.entries({ "drops slashes": withoutSlashes, "serves no folders": withoutFolderPages })) {
  test(`every form of a folder's address opens on a host that ${name}`, async ({ page, serveSite, allowProblem }) => {
    allowProblem(/status of 404|Refused to/);
    const site = await serveSite({ base: "/lab/", errorPage: "404.html", change });
    for (const end of ["", "/", "/index.html"]) {
      for (const address of [`/lab${end}#/demo/gossip?step=2`, `/lab/demo/gossip${end}#?step=2`]) {
        await page.goto("about:blank");
        await page.goto(site.origin + address, { waitUntil: "commit" });
        await phase(page, 2, "ready");
      }
    }
  });
}

test("the element runs from a host that serves no folders and no error page", async ({ page, serveSite, openArticle, expectProblem }) => {
  expectProblem(/status of 404/);
  const site = await serveSite({ change: (content, path) => (path.endsWith("/") ? { status: 404, type: "text/plain", body: "Not found" } : content) });
  await openArticle(element(site), { site });
  await phase(page.frameLocator("iframe:not([inert])"), 1, "ready");
});

test("a link opens at its step after a service has encoded it", async ({ page, open }) => {
  for (const address of ["#%2Fdemo%2Fgossip%3Fstep%3D2", "demo/gossip/#%3Fstep=2", "#/demo/gossip?speed=5&amp;step=2"]) {
    await page.goto("about:blank");
    await open(address);
    await phase(page, 2, "ready");
  }
});

test.always("without its compressed copies, the site and 100 more files fit a host that takes 1,000", () => {
  const entries = readdirSync(dist, { recursive: true, withFileTypes: true });
  expect(entries.filter((entry) => entry.isFile() && !/\.(br|gz)$/.test(entry.name)).length).toBeLessThanOrEqual(1000 - 100);
});

test("404.html leads from a damaged link into the site", async ({ page, serveSite, expectProblem }) => {
  expectProblem(/status of 404/);
  const site = await serveSite({ base: "/some/sub%20path/", errorPage: "404.html" });
  const routes = {
    "demo/gossip?step=2": "#/demo/gossip?step=2",
    "index.html%23/demos": "#/demos",
    "old/#/course": "#/course",
    "no/such/page": "#/no/such/page",
  };
  for (const [path, route] of Object.entries(routes)) {
    await page.goto(site.url + path, { waitUntil: "commit" });
    await page.waitForURL(site.url + route);
    await page.locator(".bar").waitFor();
  }
  await part(page, "missing").waitFor();
  // The page looks for the site in each parent folder, and last at the root.
  await Promise.all([page.waitForResponse(`${site.origin}/files.json`), page.goto(`${site.origin}/outside/the/site`)]);
  await page.getByRole("link", { name: "the start of this website" }).waitFor();
});

test("compressed copies match their files, even if the cache is outdated or damaged", () => {
  const script = fileURLToPath(new URL("../../../www/precompress.mjs", import.meta.url));
  const [site, cache] = [temporaryFolder({ "deep/font.woff2": "" }), temporaryFolder({ "app.wasm.br": "damaged" })];
  const file = join(site, "deep/app.wasm");
  for (const content of ["first", "first", "other"]) {
    writeFileSync(file, content);
    execFileSync(process.execPath, [script, site, cache]);
    assert.equal(String(brotliDecompressSync(readFileSync(`${file}.br`))), content);
    assert.equal(String(gunzipSync(readFileSync(`${file}.gz`))), content);
  }
  assert.deepEqual(readdirSync(join(site, "deep")).sort(), ["app.wasm", "app.wasm.br", "app.wasm.gz", "font.woff2"]);
});
