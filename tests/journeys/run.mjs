// Runs the same journeys in Chromium, Firefox and WebKit. `node run.mjs WORD` runs only those whose line, such as
// "webkit: a task goes from red to green", contains WORD. A journey is skipped if a tool that it needs is missing.

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { dist } from "../browser/support/paths.mjs";
import { isQuick } from "../browser/support/sample.mjs";
import { serve } from "../browser/support/serve.mjs";
import { skipReason } from "../browser/support/tools.mjs";
import { differences } from "./differences.mjs";
import * as chromium from "./drivers/chromium.mjs";
import * as firefox from "./drivers/firefox.mjs";
import * as webkit from "./drivers/webkit.mjs";
import { embeds } from "./embeds.mjs";
import { site } from "./site.mjs";
import { Tab } from "./tab.mjs";
import { unlessStuck } from "./wait.mjs";

const BROWSERS = { chromium, firefox, webkit };
const JOURNEYS = { ...site, ...embeds, ...differences };
// The quick tier takes these journeys, and leaves Chromium to the other browser tests.
const QUICK_LINE = /^(firefox: a task goes from red to green|(firefox|webkit): a demo elects a new leader)$/;
const VIEWPORT = { width: 1280, height: 900 };
const LABELS = { passed: "ok  ", failed: "FAIL", skipped: "skip" };

const counts = { passed: 0, failed: 0, skipped: 0 };

function report(outcome, line, problem) {
  counts[outcome] += 1;
  console.log(`${LABELS[outcome]} ${line}`);
  if (problem) console.log(problem.replace(/^/gm, "     "));
}

// A journey gets a tab with empty storage, the site under a sub-path, and a function that starts further servers.
async function runJourney(browser, journey) {
  const servers = [];
  async function serveSite(options) {
    servers.push(await serve(dist, options));
    return servers.at(-1);
  }
  const driver = await browser.newDriver();
  try {
    const tab = new Tab(driver);
    await journey({ tab, site: await serveSite({ base: "/some/path/" }), serveSite });
    assert.deepEqual(await tab.uncaughtErrors(), []);
  } finally {
    await Promise.all([driver.close(), ...servers.map((server) => server.close())]);
  }
}

async function runJourneys(browser, journeys) {
  for (const [line, journey] of journeys) {
    const start = performance.now();
    const error = await unlessStuck(runJourney(browser, journey)).catch((error) => error);
    const seconds = ((performance.now() - start) / 1000).toFixed(1);
    report(error ? "failed" : "passed", `${line} (${seconds} s)`, error?.stack);
  }
}

async function runBrowser(name, { start }, word) {
  const journeys = [];
  for (const [title, journey] of Object.entries(JOURNEYS)) {
    const line = `${name}: ${title}`;
    if (!line.includes(word) || (isQuick && !QUICK_LINE.test(line))) continue;
    const reason = skipReason(name, journey.needs);
    if (reason) report("skipped", `${line} (${reason})`);
    else journeys.push([line, journey]);
  }
  if (journeys.length) {
    const browser = await unlessStuck(start(VIEWPORT));
    await runJourneys(browser, journeys);
    await unlessStuck(browser.stop());
  }
}

// The drivers end their programs when this process exits, which a signal alone would skip.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit(1));

const word = process.argv[2] ?? "";
if (existsSync(`${dist}/index.html`)) {
  const run = ([name, browser]) => runBrowser(name, browser, word).catch((error) => report("failed", name, error.stack));
  await Promise.all(Object.entries(BROWSERS).map(run));
  if (!Object.values(counts).some(Boolean)) report("failed", `no journey's name contains "${word}"`);
} else {
  report("failed", `there is no site in ${dist}: run ./dev build first`);
}
console.log(`${counts.passed} passed, ${counts.failed} failed${counts.skipped ? `, ${counts.skipped} skipped` : ""}`);
// A journey that got stuck still holds its servers.
process.exit(counts.failed ? 1 : 0);
