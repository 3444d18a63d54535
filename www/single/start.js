// Starts the page inside a single file. It takes the place of ../start, and reports to boot.js with the same events.
//
// A single file runs the same app as the site (docs/single-file.md). Only `fetch` is replaced, by a function of
// files.js.

import startApp from "page-glue";
import { fetchFromPage } from "./files.js";

const fail = (kind, error) => dispatchEvent(new CustomEvent("netsplit-failed", { detail: { kind, error } }));

async function start() {
  if (!globalThis.WebAssembly) return fail("wasm");
  if (!globalThis.DecompressionStream) return fail("old", "A single file needs DecompressionStream (Firefox 113).");
  if (!document.getElementById("end-of-file")) return fail("incomplete");
  globalThis.fetch = fetchFromPage;
  await startApp({ module_or_path: fetchFromPage(document.getElementById("boot").dataset.wasm) });
  dispatchEvent(new CustomEvent("netsplit-started"));
}

start().catch((error) => fail(undefined, error));
