// Responds from the copy of the site that browser/offline.js has saved.
//
// This script is the same for all builds. The start page comes from the network whenever possible, and names its build
// in the URLs of its files. So a reload starts a new release, and an open tab keeps getting the files of its own.
// Responses are passed on unchanged, which streaming compilation and the browser's cache of compiled code need.

// A connection that takes longer than this to respond counts as lost.
const NETWORK_MS_MAX = 3_000;
const PAGE_END = /\/(index\.html)?$/;

const root = self.registration.scope;

const savedCopy = (url, cacheName) => caches.match(url, { cacheName, ignoreVary: true }).catch(() => undefined);

async function networkFirst(request, fallback) {
  const network = fetch(request);
  const timeout = new Promise((resolve) => setTimeout(resolve, NETWORK_MS_MAX));
  const response = await Promise.race([network, timeout]).catch(() => undefined);
  // Visitors must see that a site is gone or needs a login. A missing file was only removed by a later release.
  const errorStatusMin = request.mode === "navigate" ? 500 : 400;
  if (response && response.status < errorStatusMin) return response;
  return (await fallback()) ?? network;
}

// Chromium attaches the code that it compiled during the first visit to the response in its HTTP cache.
async function sameInHttpCache(request, saved) {
  const response = await fetch(request.url, { cache: "only-if-cached", mode: "same-origin" }).catch(() => undefined);
  const isSame = (header) => response.headers.get(header) === saved.headers.get(header);
  return response?.ok && ["etag", "last-modified", "content-length"].every(isSame) ? response : undefined;
}

async function savedFirst(request, url, build) {
  const saved = await savedCopy(url, `netsplit ${root} ${build}`);
  if (!saved) return fetch(request);
  return url.endsWith(".wasm") ? ((await sameInHttpCache(request, saved)) ?? saved) : saved;
}

// An older release keeps its files for open tabs, but only the current one has a start page.
async function ofCurrentRelease(url) {
  for (const cacheName of await caches.keys()) {
    if (await savedCopy(root, cacheName)) return savedCopy(url, cacheName);
  }
}

const newestCopy = async (url) => (await ofCurrentRelease(url)) ?? savedCopy(url);

// The copy has no prerendered pages, because the start page can show each of them.
async function atStartPage(request, route) {
  const manifest = await (await ofCurrentRelease(`${root}files.json`))?.json();
  const { hash } = new URL(request.url);
  const fragment = hash.startsWith("#/") ? hash : `#/${route}${hash.slice(1)}`;
  return manifest?.pages?.includes(route) ? Response.redirect(root + fragment) : undefined;
}

self.addEventListener("fetch", (event) => {
  const { request } = event;
  const { origin, pathname, searchParams } = new URL(request.url);
  const [url, build] = [origin + pathname, searchParams.get("v")];
  if (request.method !== "GET" || !url.startsWith(root)) return;
  if (request.mode !== "navigate") event.respondWith(build ? savedFirst(request, url, build) : networkFirst(request, () => newestCopy(url)));
  else if (url === root || url === `${root}index.html`) event.respondWith(networkFirst(request, () => savedCopy(root)));
  else if (PAGE_END.test(url)) event.respondWith(networkFirst(request, () => atStartPage(request, url.slice(root.length).replace(PAGE_END, ""))));
});

self.addEventListener("install", () => self.skipWaiting());
self.addEventListener("activate", (event) => event.waitUntil(self.clients.claim()));
