// Measures Python in a worker: the time of a step, and the time of a project's run at ten times its length.

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { launch } from "../../tests/browser/support/chromium.mjs";
import { projectSolution } from "../../tests/browser/support/projects.mjs";
import { judgeRequest, timeRunInWorker } from "../browser/worker.mjs";
import { inTurn, ratioRow } from "./rows.mjs";

const STEPS = 30_000;
const LOAD_MS = 5_000;

const source = (name) => readFileSync(`benches/python/${name}.py`, "utf8");

// Each site keeps its compiled module, as the app does, so that later rounds run optimised code.
async function withPages(sites, use) {
  const browser = await launch();
  const pages = [];
  for (const site of sites) {
    site.pages.set("/empty", "<!doctype html>");
    pages.push(await browser.newPage());
    await pages.at(-1).goto(`${site.origin}/empty`);
    await pages.at(-1).evaluate(async () => void (globalThis.kept = await WebAssembly.compileStreaming(fetch("netsplit-worker_bg.wasm"))));
  }
  return use(pages).finally(() => browser.close());
}

export const steps = (sites) => withPages(sites, async ([nowPage, oldPage]) => {
  const inWorker = (page, fields) => async () => (await timeRunInWorker(page, judgeRequest(source("scenarios"), source("rally"), fields))) / STEPS;
  const inCPython = () => +execFileSync(process.env.PYTHON ?? "python3", ["benches/python/cpython.py", "benches/python/rally.py", "rally", `${STEPS}`], { encoding: "utf8" });
  const [now, old, cpython] = await inTurn([inWorker(nowPage), inWorker(oldPage, 6), inCPython], async (seconds) => ({ us: 1e6 * (await seconds()) }));
  return [ratioRow("Python step, µs, beside 0.2", now.us, old.us, 1 / 2), ratioRow("Python step, µs, beside CPython", now.us, cpython.us)];
});

export const length = ([site]) => withPages([site], async ([page]) => {
  const request = (ms) => judgeRequest(`${source("store_load")}LOAD_MS = ${ms}\n`, projectSolution("raft-store"));
  const [usual, long] = await inTurn([LOAD_MS, 10 * LOAD_MS], async (ms) => ({ seconds: await timeRunInWorker(page, request(ms)) }));
  return [ratioRow("raft-store at ten times the length, s", long.seconds, usual.seconds, 10)];
});
