// Bundles the page's scripts into the folder `generated` of the site that Trunk builds.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { buildSync } from "esbuild";

// With this first line, Chromium compiles a script while it downloads, instead of piece by piece on the page's thread.
const COMPILE_HINT = { js: "//# allFunctionsCalledOnLoad" };

// GitHub's workflows name their repository themselves. Their event tells if it has no issues, as in a new fork.
function workflowRepository() {
  const { GITHUB_SERVER_URL, GITHUB_REPOSITORY, GITHUB_EVENT_PATH } = process.env;
  if (!GITHUB_SERVER_URL || !GITHUB_REPOSITORY) return "";
  const event = GITHUB_EVENT_PATH ? JSON.parse(readFileSync(GITHUB_EVENT_PATH, "utf8")) : {};
  return event.repository?.has_issues === false ? "" : `${GITHUB_SERVER_URL}/${GITHUB_REPOSITORY}`;
}

// A crash and "Report a problem" lead to the place for reports, if the build knows one.
function issuesUrl(repository) {
  if (!repository) return "";
  if (!repository.startsWith("https://")) throw new Error("NETSPLIT_REPOSITORY must begin with https://");
  const isGitLab = new URL(repository).hostname.includes("gitlab");
  return `${repository.replace(/(\.git)?\/?$/, "")}${isGitLab ? "/-" : ""}/issues`;
}

const ISSUES_URL = JSON.stringify(issuesUrl(process.env.NETSPLIT_REPOSITORY ?? workflowRepository()));

const BUNDLES = [
  { entryPoints: { boot: "www/boot/main.js" }, target: "es5", banner: COMPILE_HINT, define: { ISSUES_URL } },
  { entryPoints: { browser: "www/browser/main.js", start: "www/start/main.js", export: "www/export/main.js", search: "www/search/main.js" }, format: "esm", banner: COMPILE_HINT },
  // CodeMirror would load the browser's dictionaries of words, for commands that have no key here.
  { entryPoints: { editor: "www/editor/main.js" }, format: "esm", banner: COMPILE_HINT, define: { "Intl.Segmenter": "undefined" } },
  { entryPoints: { ruff: "www/editor/ruff-worker.js" }, logOverride: { "empty-import-meta": "silent" } },
];

const outdir = join(process.env.TRUNK_STAGING_DIR, "generated");
for (const options of BUNDLES) buildSync({ bundle: true, minify: true, target: "es2022", outdir, ...options });
