// Loads the files of the first page beside the app instead of after it. If anything here fails, the app loads the file
// itself. WebKit doesn't use the response of a <link rel="preload"> for `fetch`, and would download the file again.

import BOOTSTRAP from "../worker/bootstrap.js" with { type: "text" };

// The app and the editor wait at most this long for a worker to begin.
const BEGIN_MS_MAX = 300;
const EDITOR = "generated/editor.js";

const { fileUrl } = netsplitAddress;
const preloaded = new Map();

globalThis.netsplitTakePreloaded = (name) => {
  const content = preloaded.get(name);
  preloaded.delete(name);
  return typeof content === "function" ? content() : content;
};

// Runs in a worker. `start` is the handler of bootstrap.js. Browsers compile each function at its first call, so a small
// run here speeds up the learner's first one.
async function loadModule({ url, needsCopy, warmUpUrl }, start) {
  try {
    const download = fetch(url, { priority: warmUpUrl ? "low" : "high" });
    const warmUp = warmUpUrl && fetch(warmUpUrl).then((response) => response.arrayBuffer()).catch(() => undefined);
    postMessage("begun");
    const response = await download;
    const copy = needsCopy && response.clone().blob().catch(() => undefined);
    const module = await WebAssembly.compileStreaming(response);
    await start?.({ data: module });
    if (await warmUp) wasm_bindgen.handleRequest(new Uint8Array(await warmUp));
    postMessage({ module, copy: await copy, headers: [...response.headers] });
  } catch (error) {
    postMessage({ crashed: String(error) });
  }
}

// The app has missed the worker's first message, which says that it is ready.
function offerToApp(binary, worker, data) {
  preloaded.set(binary, () => {
    queueMicrotask(() => worker.dispatchEvent(new MessageEvent("message", { data })));
    return worker;
  });
}

/**
 * Keeps the megabytes of a module away from the page's thread.
 * @param {string} url
 * @param {string} [binary] The name of a simulator. The worker then starts it, and becomes the app's first worker.
 * @param {() => void} [onBegun] Runs when the worker no longer needs the page's thread.
 * @returns {Promise<WebAssembly.Module>}
 */
export async function compileInWorker(url, binary, onBegun) {
  const [needsCopy, glue] = await Promise.all([globalThis.netsplitOffline?.lacks(url), binary && preloaded.get(`${binary}.js`)]);
  const job = { url, needsCopy, warmUpUrl: binary === "netsplit-worker" && fileUrl("generated/warm-up.bin") };
  const script = [...(binary ? [glue, BOOTSTRAP] : []), `(${loadModule})(${JSON.stringify(job)}, onmessage)`];
  const worker = new Worker(URL.createObjectURL(new Blob(script, { type: "text/javascript" })));
  const compiled = new Promise((resolve, reject) => {
    const end = () => reject(worker.terminate());
    let first;
    worker.onerror = worker.onmessageerror = end;
    worker.onmessage = ({ data }) => {
      if (data === "begun") return onBegun?.();
      first ??= data;
      if (data.crashed) end();
      if (!data.module) return;
      if (data.copy) netsplitOffline.remember(url, new Response(data.copy, { headers: data.headers }));
      resolve(data.module);
      // Chromium stores optimised code for the next visit only while the worker that has fetched the module is alive.
      if (binary) offerToApp(binary, worker, first);
      else end();
    };
  });
  globalThis.netsplitOffline?.giveWayTo(compiled);
  return compiled;
}

async function fetchBytes(url) {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url}: ${response.status}`);
  return new Uint8Array(await response.arrayBuffer());
}

function keep(name, content) {
  preloaded.set(name, content);
  // The app can render with a finished file at once, but has to await a promise.
  content.catch(() => undefined).then((finished) => preloaded.has(name) && preloaded.set(name, finished));
}

function startWorker(binary) {
  return new Promise((resolve) => {
    keep(`${binary}.js`, fetchBytes(fileUrl(`${binary}.js`)));
    keep(`${binary}_bg.wasm`, compileInWorker(fileUrl(`${binary}_bg.wasm`), binary, resolve));
    setTimeout(resolve, BEGIN_MS_MAX);
  });
}

/**
 * A worker can't begin while a long task occupies the page's thread, so such tasks should wait for the result.
 * @param {string[]} names
 * @returns {Promise<void>}
 */
export async function preload(names) {
  const workers = names.flatMap((name) => name.match(/.*(?=_bg\.wasm)/) ?? []).map(startWorker);
  for (const pack of names.filter((name) => name.endsWith(".pack"))) keep(pack, fetchBytes(fileUrl(pack)));
  await Promise.all(workers);
  if (names.includes(EDITOR)) import(fileUrl(EDITOR)).catch(() => undefined);
}

/** Only the embed of a recorded demo has this file. ../boot/still.js knows its folder. */
export async function preloadRecording() {
  preloaded.set("embeds.html", await netsplitRecording());
}
