// Adds modules.js to the script of the simulator's worker. The page's policy doesn't let a worker load a script later.

import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { buildSync } from "esbuild";

const IMPORTS = /(?<=imports = )__wbg_get_imports\(\)/g;

/** @param {string} site The folder of the built site. */
export function bundleWorker(site) {
  const [worker, runtime] = ["netsplit-worker.js", "netsplit-runtime.js"].map((name) => resolve(site, name));
  const glue = readFileSync(worker, "utf8");
  if (!glue.match(IMPORTS)) throw new Error("wasm-bindgen has changed how its glue gets the imports: adapt www/worker/bundle.mjs");
  const { outputFiles } = buildSync({
    entryPoints: [fileURLToPath(new URL("modules.js", import.meta.url))],
    alias: { "runtime-glue": runtime },
    globalName: "netsplitModules",
    logOverride: { "empty-import-meta": "silent" },
    bundle: true,
    minify: true,
    write: false,
  });
  writeFileSync(worker, glue.replace(IMPORTS, "netsplitModules.withSuspension($&)") + outputFiles[0].text);
  rmSync(runtime);
}
