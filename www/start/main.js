// Fetches and starts the page's WebAssembly. boot.js loads this file if the browser supports modules. The result is an
// event: `netsplit-started`, or `netsplit-failed` with a kind and the error.

import { compileInWorker, preload } from "./preload.js";

const { root, fileUrl, fragment } = netsplitAddress;
const boot = document.getElementById("boot");
const showsOnlyDemos = "player" in document.documentElement.dataset || /^#\/demo\b.*[?&]view=embed\b/.test(fragment());
const PLAYER = { js: "netsplit-player.js", wasm: "netsplit-player_bg.wasm" };

// A failed download means a bad connection or an outdated page, so it must not be reported as a bug.
class FetchError extends Error {}

function assetUrl(name) {
  return showsOnlyDemos ? fileUrl(PLAYER[name]) : new URL(boot.dataset[name], root).href;
}

// This is the second attempt, which can tell what went wrong. It avoids the cache: in a private window, Chromium breaks
// downloads that several frames share if the file is too large for its cache.
async function fetchWasm() {
  const response = await fetch(assetUrl("wasm"), { cache: "no-store" }).catch((error) => {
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

// The sandbox has no still that could list its files.
function filesOfPage() {
  if (fragment() === "#/sandbox") return ["netsplit-live-worker_bg.wasm"];
  return document.getElementById("still")?.dataset.files.split(" ") ?? [];
}

function failureKind(error) {
  if (error instanceof FetchError) return "fetch";
  if (error instanceof WebAssembly.CompileError || error instanceof SyntaxError) return "old";
  return "bug";
}

try {
  const [, glue, wasm] = await Promise.all([preload(filesOfPage()), importGlue(), compileInWorker(assetUrl("wasm")).catch(fetchWasm)]);
  await glue.default({ module_or_path: wasm });
  dispatchEvent(new CustomEvent("netsplit-started"));
} catch (error) {
  dispatchEvent(new CustomEvent("netsplit-failed", { detail: { kind: failureKind(error), error } }));
}
