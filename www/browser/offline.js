// Saves a copy of the site, from which service-worker.js responds when there is no network.
//
// Each build has its own cache, and a file enters it only if its hash matches files.json. The start page is saved last,
// so a copy is never used before it is complete. The page does this work instead of the service worker, because on a
// first visit only the page sees the simulator arrive. The service worker would have to download it again.

import { isEmbed } from "./embedded.js";
import { fileHash } from "./file-hash.js";

// Saving starts this long after the last download, so that it doesn't compete with the first run.
const QUIET_MS = 1_500;
// The simulator is large, so it is saved only when a task loads it.
const SIMULATOR = "netsplit-worker_bg.wasm";
// These files grow with the course, and tasks can't run without the simulator. So they are saved together with it.
const COURSE_FILE = /^generated\/(search\.|packs\/(\d\d-|mistakes-|manual\.|search\.))/;
const LAST_COURSE_FILE = "generated/packs/search.pack";
// Few visitors need Ruff, the runtime for WASI modules or the app for embeds, so each is saved only if the page has loaded it.
const OPTIONAL_FILE = /^(generated\/ruff\.|netsplit-runtime|netsplit-player)/;

const { root, fileUrl, startPage } = netsplitAddress;
const build = document.querySelector("meta[name=netsplit-build]").content;
const cachePrefix = `netsplit ${root} `;
const cacheName = cachePrefix + build;
const nativeFetch = globalThis.fetch;

// The files that the page has fetched and that are not saved yet: path -> { response, body }.
const downloads = new Map();
// The downloads for which the visitor is waiting.
const awaited = new Set();
let queue = Promise.resolve();
let timer;

const pathOf = (url) => url.split("?")[0].slice(root.length);
const isSaved = (path) => caches.match(root + path, { cacheName, ignoreVary: true }).then(Boolean);
const withBody = (response) => ({ response, body: response.clone().blob().catch(() => new Blob()) });

const lacks = async (url) => url.startsWith(root) && !(await isSaved(pathOf(url)).catch(() => true));

function remember(url, response) {
  downloads.set(pathOf(url), withBody(response));
  return downloads.get(pathOf(url)).body.then(scheduleSave);
}

// On a slow line, the copy would otherwise take half of the bandwidth. A low priority doesn't prevent that on most hosts.
function giveWayTo(download) {
  const ended = download.catch(() => {}).then(() => awaited.delete(ended));
  awaited.add(ended);
}

async function rememberIfMissing(copy) {
  // Cancelling fails if the download has broken off, and the caller sees that in its own response.
  if (!(await lacks(copy.url))) return copy.body?.cancel();
  await remember(copy.url, copy);
}

// The caller gets the original response, because browsers keep compiled WebAssembly only for those.
function fetchAndRemember(...request) {
  const download = nativeFetch(...request);
  giveWayTo(download.then((response) => response.ok && rememberIfMissing(response.clone())));
  return download;
}

// In a private window, WebKit can lose an entry on a reload but keep its key. It then ignores `put` for that key.
async function store(cache, url, response) {
  await cache.delete(url, { ignoreVary: true });
  await cache.put(url, response);
}

async function saveIfIntact(cache, path, hash, { response, body }) {
  const isIntact = (await fileHash(await body)) === hash;
  if (isIntact) await store(cache, root + path, response);
  return isIntact;
}

// With the URL that the page has used, the file usually comes from the HTTP cache.
async function fetchAndSave(cache, path, hash) {
  while (awaited.size) await Promise.all(awaited);
  const used = performance.getEntriesByType("resource").find(({ name }) => pathOf(name) === path);
  for (const mode of ["force-cache", "reload"]) {
    const response = await nativeFetch(used?.name ?? fileUrl(path), { cache: mode, priority: "low" });
    if (await saveIfIntact(cache, path, hash, withBody(response))) return;
  }
  throw new Error(`${path} is not from build ${build}`);
}

// Some hosts add to HTML files, so the start page is recognised by its build ID instead of a hash.
async function saveStartPage(cache) {
  const response = await nativeFetch(startPage(), { cache: "no-cache", redirect: "error" });
  if (!(await response.clone().text()).includes(build)) throw new Error("the site has been updated");
  await store(cache, root, response);
}

// The last complete build keeps its files for tabs that are still open, but no new tab starts with it.
async function retireOtherBuilds() {
  for (const name of await caches.keys()) {
    if (!name.startsWith(cachePrefix) || name === cacheName) continue;
    const wasComplete = await (await caches.open(name)).delete(root, { ignoreVary: true });
    if (!wasComplete) await caches.delete(name);
  }
}

async function saveFiles() {
  const manifest = await (await nativeFetch(fileUrl("files.json"), { cache: "no-cache" })).json();
  if (manifest.build !== build) throw new Error("the site has been updated");
  const cache = await caches.open(cacheName);
  for (const [path, download] of downloads) {
    downloads.delete(path);
    await saveIfIntact(cache, path, manifest.files[path], download);
  }
  // A visitor who had the simulator of an earlier release must not lose it with this one.
  const hasSimulator = await caches.match(root + SIMULATOR, { ignoreVary: true });
  for (const [path, hash] of Object.entries(manifest.files)) {
    const isWanted = hasSimulator || (path !== SIMULATOR && !COURSE_FILE.test(path));
    if (isWanted && !OPTIONAL_FILE.test(path) && !(await isSaved(path))) await fetchAndSave(cache, path, hash);
  }
  if (await isSaved("")) return;
  await store(cache, `${root}files.json`, new Response(JSON.stringify(manifest)));
  await saveStartPage(cache);
  await retireOtherBuilds();
}

async function save() {
  await Promise.all([...downloads.values()].map(({ body }) => body));
  if (document.querySelector(".boot-failed")) return;
  if (document.querySelector(".boot, [data-busy=true]")) return scheduleSave();
  const lacksCourse = (await isSaved(SIMULATOR)) && !(await isSaved(LAST_COURSE_FILE));
  if (downloads.size || lacksCourse || !(await isSaved(""))) await saveFiles();
  await navigator.serviceWorker.register(`${root}service-worker.js`);
}

function scheduleSave() {
  clearTimeout(timer);
  timer = setTimeout(() => {
    // The page works without a copy, and the next visit tries again.
    queue = queue.then(save).catch((error) => console.warn(`Netsplit couldn't save an offline copy: ${error.message}`));
  }, QUIET_MS);
}

// A single file has no other files, and the player beside a blog has no course.
export const isWholeSite = () => Boolean(document.getElementById("boot").src) && !("player" in document.documentElement.dataset);

// Both APIs are missing on plain HTTP. In a sandboxed frame, reading them throws.
function isSupported() {
  try {
    return Boolean(navigator.serviceWorker && globalThis.caches);
  } catch {
    return false;
  }
}

// The reader of an article hasn't asked for the whole course.
if (isWholeSite() && isSupported() && !isEmbed()) {
  globalThis.fetch = fetchAndRemember;
  globalThis.netsplitOffline = { lacks, remember, giveWayTo };
  addEventListener("netsplit-started", scheduleSave);
  addEventListener("online", scheduleSave);
}
