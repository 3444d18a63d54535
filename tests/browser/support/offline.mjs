// Test helpers for the saved copy of the site.

import assert from "node:assert/strict";

export const SIMULATOR = "netsplit-worker_bg.wasm";

export const buildOf = (page) => page.locator("meta[name=netsplit-build]").getAttribute("content");

// `file` is "./" for the start page, which is saved last.
export async function waitUntilSaved(page, file = "./") {
  const isSaved = async ([file, build]) => {
    const [cacheName, start] = [`netsplit ${new URL("./", location.href)} ${build}`, await caches.match("./")];
    const isLatest = (await start?.text())?.includes(build);
    return Boolean(navigator.serviceWorker.controller && isLatest && (await caches.match(file, { cacheName })));
  };
  for (let attempt = 0; !(await page.evaluate(isSaved, [file, await buildOf(page)])); attempt += 1) {
    assert.ok(attempt < 60, `${file} was not saved`);
    await page.waitForTimeout(500);
  }
}
