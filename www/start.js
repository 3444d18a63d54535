// Fetches and starts the page's WebAssembly. boot.js loads this file if the browser supports modules. The result is an
// event: `netsplit-started`, or `netsplit-failed` with a kind and the error.

const HOME_DEMO = "raft-election";

const boot = document.getElementById("boot");

// A failed download means a bad connection or an outdated page, so it must not be reported as a bug.
class FetchError extends Error {}

function assetUrl(name) {
  return new URL(boot.dataset[name], document.baseURI).href;
}

async function fetchWasm() {
  const response = await fetch(assetUrl("wasm")).catch((error) => {
    throw new FetchError(`${assetUrl("wasm")}: ${error.message}`);
  });
  if (!response.ok) throw new FetchError(`${response.url}: ${response.status} ${response.statusText}`);
  return response;
}

async function importGlue() {
  return import(assetUrl("js")).catch((error) => {
    throw error instanceof SyntaxError ? error : new FetchError(`${assetUrl("js")}: ${error.message}`);
  });
}

// The app's first request for each of `urls` gets the download that starts here. WebKit doesn't use the response of a
// <link rel="preload"> for `fetch`, and would download the file again.
function preload(urls) {
  const download = globalThis.fetch;
  const started = new Map(urls.map((url) => [url, download(url).catch(() => undefined)]));
  globalThis.fetch = async (url, options) => {
    const response = started.get(url);
    started.delete(url);
    return (await response) ?? download(url, options);
  };
}

// A live cluster needs a small worker and its demo. They download beside the page instead of after it.
function preloadSession() {
  const route = location.hash.replace(/^#\/?|\?.*/g, "");
  const demo = route === "" ? HOME_DEMO : /^demo\/([a-z0-9-]+)$/.exec(route)?.[1];
  if (!demo && route !== "sandbox") return;
  const worker = demo === HOME_DEMO ? "netsplit-home-worker" : "netsplit-live-worker";
  const files = [`${worker}_bg.wasm`, `${worker}.js`];
  if (demo) files.push(`generated/packs/demo-${demo}.pack`);
  preload(files.map((file) => file + new URL(import.meta.url).search));
}

function failureKind(error) {
  if (error instanceof FetchError) return "fetch";
  if (error instanceof WebAssembly.CompileError || error instanceof SyntaxError) return "old";
  return "bug";
}

try {
  const parts = Promise.all([importGlue(), fetchWasm()]);
  preloadSession();
  const [glue, wasm] = await parts;
  await glue.default({ module_or_path: wasm });
  dispatchEvent(new CustomEvent("netsplit-started"));
} catch (error) {
  dispatchEvent(new CustomEvent("netsplit-failed", { detail: { kind: failureKind(error), error } }));
}
