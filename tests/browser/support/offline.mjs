// Test helpers for the saved copy of the site.

import { expect } from "@playwright/test";

export const WITH_COPY = { offlineCopy: true };
export const SIMULATOR = "netsplit-worker_bg.wasm";

export const buildOf = (page) => page.locator("meta[name=netsplit-build]").getAttribute("content");

// `file` is "./" for the start page, which is saved last.
export async function waitUntilSaved(page, file = "./") {
  const isSaved = async ([file, build]) => {
    const [cacheName, start] = [`netsplit ${netsplitAddress.root} ${build}`, await caches.match(netsplitAddress.root)];
    const isLatest = (await start?.text())?.includes(build);
    return Boolean(navigator.serviceWorker.controller && isLatest && (await caches.match(new URL(file, netsplitAddress.root), { cacheName })));
  };
  const build = await buildOf(page);
  await expect.poll(() => page.evaluate(isSaved, [file, build]), { message: `${file} is saved`, intervals: [250] }).toBe(true);
  // The tasks are saved after the simulator, and this file is their last.
  if (file === SIMULATOR) await waitUntilSaved(page, "generated/packs/search.pack");
}
