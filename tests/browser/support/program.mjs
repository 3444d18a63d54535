// Runs the program `netsplit` with the site under test.

import { spawnSync } from "node:child_process";
import { dist, executable } from "./paths.mjs";

// `true` stands in for the user's browser.
export function netsplit(cwd, ...words) {
  const env = { ...process.env, BROWSER: "true", NETSPLIT_DIST: dist };
  return spawnSync(executable("NETSPLIT_BIN"), words, { cwd, env, encoding: "utf8" });
}
