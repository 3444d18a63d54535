// Fetches and starts the page's WebAssembly. boot.js loads this file if the browser supports modules. The result is an
// event: `netsplit-started`, or `netsplit-failed` with a kind and the error.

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

function failureKind(error) {
  if (error instanceof FetchError) return "fetch";
  if (error instanceof WebAssembly.CompileError || error instanceof SyntaxError) return "old";
  return "bug";
}

try {
  const [glue, wasm] = await Promise.all([importGlue(), fetchWasm()]);
  await glue.default({ module_or_path: wasm });
  dispatchEvent(new CustomEvent("netsplit-started"));
} catch (error) {
  dispatchEvent(new CustomEvent("netsplit-failed", { detail: { kind: failureKind(error), error } }));
}
