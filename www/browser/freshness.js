// Finds out whether the site has been updated since this page was built. A tab can stay open for days, and a cache can
// keep the start page.

import { isWholeSite } from "./offline.js";

const WAIT_MS_MAX = 5_000;

const build = document.querySelector("meta[name=netsplit-build]").content;
let isOutdated = false;

/** @returns {Promise<boolean>} It is rejected if the site doesn't tell its build. */
globalThis.netsplitIsOutdated = async () => {
  if (isOutdated || !isWholeSite()) return isOutdated;
  // The parameter gets past the caches of proxies, and makes `netsplit serve` read its course again.
  const url = `${netsplitAddress.root}files.json?at=${Date.now()}`;
  const response = await fetch(url, { cache: "no-store", signal: AbortSignal.timeout(WAIT_MS_MAX) });
  const manifest = await response.json();
  if (!manifest.build) throw new Error("files.json names no build");
  isOutdated = manifest.build !== build;
  return isOutdated;
};
