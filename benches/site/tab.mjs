// Measures what a tab costs over time, from the browser's processes. This needs Linux.

import { readFileSync, readdirSync } from "node:fs";
import * as chromium from "../../tests/journeys/drivers/chromium.mjs";
import * as webkit from "../../tests/journeys/drivers/webkit.mjs";
import { ECHO, solveEcho } from "../../tests/journeys/steps.mjs";
import { Tab } from "../../tests/journeys/tab.mjs";
import { median, ratioRow } from "./rows.mjs";

const RUNS = 100;
const [TICKS_PER_SECOND, PAGE_BYTES] = [100, 4096];

function readProcess(id) {
  try {
    const fields = readFileSync(`/proc/${id}/stat`, "utf8").split(") ").at(-1).split(" ").map(Number);
    return [{ id: Number(id), parent: fields[1], seconds: (fields[11] + fields[12]) / TICKS_PER_SECOND, megabytes: (fields[21] * PAGE_BYTES) / 1e6 }];
  } catch {
    return [];
  }
}

/** Sums `seconds` or `megabytes` over all processes that this one has started. */
function usage(key) {
  const all = readdirSync("/proc").filter(Number).flatMap(readProcess);
  const below = (id) => all.filter(({ parent }) => parent === id).reduce((sum, child) => sum + child[key] + below(child.id), 0);
  return below(process.pid);
}

async function withSolvedTask(kind, site, measure) {
  const browser = await kind.start({ width: 1280, height: 900 });
  const driver = await browser.newDriver();
  try {
    const tab = new Tab(driver);
    await tab.open(`${site.url}#/${ECHO}`);
    await solveEcho(tab);
    return await measure(tab);
  } finally {
    await driver.close().then(browser.stop);
  }
}

async function huntSeconds(tab) {
  const before = usage("seconds");
  const hasEnded = () => /Survived/.test(document.querySelector("[data-test=hunt]")?.textContent);
  for (let waits = 0; !(await tab.evaluate(hasEnded)); waits += 1) {
    if (waits === 1_800) throw new Error("the hunt didn't end within half an hour");
    await new Promise((resolve) => setTimeout(resolve, 1_000));
  }
  return usage("seconds") - before;
}

export async function seeds([site]) {
  const [inWebKit, inChromium] = [await withSolvedTask(webkit, site, huntSeconds), await withSolvedTask(chromium, site, huntSeconds)];
  return [ratioRow("a hunt in WebKit, CPU s, beside Chromium", inWebKit, inChromium, 2)];
}

function timeRun() {
  const [bar, start] = [document.querySelector("[data-test=run-bar]"), performance.now()];
  return new Promise((resolve) => {
    const finish = (_, observer) => bar.dataset.busy === "false" && (observer.disconnect(), resolve(performance.now() - start));
    new MutationObserver(finish).observe(bar, { attributeFilter: ["data-busy"] });
    document.querySelector("[data-test=run-button]").click();
  });
}

export const runs = ([site]) => withSolvedTask(chromium, site, async (tab) => {
  const all = [];
  while (all.length < RUNS) all.push({ ms: await tab.evaluate(timeRun), MB: usage("megabytes") });
  const typical = (key, from) => median(all.slice(from, from + 10).map((run) => run[key]));
  return ["ms", "MB"].map((key) => ratioRow(`runs 91 to 100, ${key}, beside 11 to 20`, typical(key, 90), typical(key, 10), 1.1));
});
