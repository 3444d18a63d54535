// `node requests.mjs SITE REQUEST...` prints the seconds that each request takes in a new worker of that site.

import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { launch } from "../../tests/browser/support/chromium.mjs";
import { serve } from "../../tests/browser/support/serve.mjs";
import { timeRunInWorker } from "./worker.mjs";

const [folder, ...requests] = process.argv.slice(2);
const [browser, site] = [await launch(), await serve(resolve(folder), { pages: new Map([["/empty", "<!doctype html>"]]) })];
try {
  const page = await browser.newPage();
  await page.goto(`${site.url}empty`);
  // The app keeps its module too, so later workers get the optimised code.
  await page.evaluate(async () => void (globalThis.kept = await WebAssembly.compileStreaming(fetch("netsplit-worker_bg.wasm"))));
  const seconds = [];
  for (const request of requests) seconds.push(await timeRunInWorker(page, [...readFileSync(request)]));
  console.log(JSON.stringify(seconds));
} finally {
  await Promise.all([browser.close(), site.close()]);
}
