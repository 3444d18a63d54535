// The browser benchmarks of `./dev bench`. Usage: `node bench.mjs <folder with requests>`. They measure
// compressed download sizes, Python handler calls per second, responsiveness, and page load times with a throttled CPU.

import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { brotliCompressSync, constants } from "node:zlib";
import { actionTimes } from "./actions.mjs";
import { LIVE_RATE_MIN, firstFrame, firstFrameOfEmbed, liveFrameRate, longestTaskOfLongSession, pictureFrameRate } from "./bench-sessions.mjs";
import { frameRate, longestTaskOfLongRun } from "./busy-cluster.mjs";
import { challengeTimes } from "./challenges.mjs";
import { launch } from "../../tests/browser/support/chromium.mjs";
import { run } from "../../tests/browser/support/course.mjs";
import { stepTimes } from "./debugger.mjs";
import { embedSizes } from "./embed-sizes.mjs";
import { measureVisits } from "./first-run.mjs";
import { gradingTime } from "./grading.mjs";
import { longestTask } from "./main-thread.mjs";
import { stageTimes } from "./projects.mjs";
import { slowVisit } from "./slow-line.mjs";
import { timeRunInWorker } from "./worker.mjs";
import { dist } from "../../tests/browser/support/paths.mjs";
import { project, projects } from "../../tests/browser/support/projects.mjs";
import { challenges } from "../../tests/browser/support/sample.mjs";
import { serve } from "../../tests/browser/support/serve.mjs";
import { withoutOfflineCopy } from "../../tests/browser/support/session.mjs";

const [folder] = process.argv.slice(2);
const TASK = "#/01-messages/echo";
const ROUNDS = 3;
// The benchmark runs for 30 simulated seconds, with one delivery per millisecond.
const HANDLER_CALLS = 30_000;

const atMost = (name, value, unit, limit) => ({ name, value, unit, budget: `${limit} at the most`, met: value <= limit });
const atLeast = (name, value, unit, limit) => ({ name, value, unit, budget: `${limit} or more`, met: value >= limit });

// ---- sizes ----

function brotliKb(names) {
  const params = { [constants.BROTLI_PARAM_QUALITY]: 11, [constants.BROTLI_PARAM_LGWIN]: 24 };
  const bytes = names.map((name) => brotliCompressSync(readFileSync(`${dist}/${name}`), { params }).length);
  return bytes.reduce((sum, size) => sum + size, 0) / 1000;
}

// Returns the files that a first visit requests on the way from the home page to the first task's verdict. The offline copy
// is left out, because nobody waits for it.
async function filesOfFirstVisit(page, open) {
  const files = new Set();
  await withoutOfflineCopy(page.context());
  page.on("request", (request) => files.add(new URL(request.url()).pathname.slice(1) || "index.html"));
  await open("#/");
  await page.locator("#app [data-playing=true]").first().waitFor();
  await open(TASK);
  await page.locator("[data-test=editor][data-state=ready]").waitFor();
  await run(page);
  return files;
}

async function measureSizes() {
  const requested = await inNewPage(filesOfFirstVisit);
  const files = readdirSync(dist, { recursive: true }).filter((name) => !/\.(br|gz)$/.test(name));
  const [worker, liveWorker, homeWorker] = ["worker", "live-worker", "home-worker"].map((kind) =>
    files.filter((name) => name.startsWith(`netsplit-${kind}`)),
  );
  const page = files.filter((name) => requested.has(name) && !/^netsplit-.*worker|\.woff2$/.test(name));
  const fonts = [...requested].filter((name) => name.endsWith(".woff2"));
  return [
    { ...atMost("page until the first verdict, brotli", brotliKb(page), "KB", 1320), beside: { name: "fonts", value: brotliKb(fonts) } },
    atMost("worker with Python, brotli", brotliKb(worker), "KB", 3400),
    atMost("worker without Python, brotli", brotliKb(liveWorker), "KB", 630),
    atMost("worker of the home page, brotli", brotliKb(homeWorker), "KB", 300),
  ];
}

// ---- Python in a worker ----

async function measurePython(browser, site) {
  const page = await browser.newPage();
  // The home page would play its demo meanwhile.
  site.pages.set("/empty", "<!doctype html>");
  await page.goto(`${site.url}empty`);
  async function bestSeconds(name) {
    const [request, seconds] = [[...readFileSync(`${folder}/${name}.postcard`)], []];
    for (let round = 0; round < ROUNDS; round += 1) seconds.push(await timeRunInWorker(page, request));
    return Math.min(...seconds);
  }
  const states = JSON.parse(readFileSync(`${folder}/paxos-states.json`));
  const rows = [
    atLeast("Python steps, wasm, one worker", HANDLER_CALLS / (await bestSeconds("rally")), "steps/s", 30_000),
    { name: "search of Paxos in Python, wasm", value: states / (await bestSeconds("paxos")), unit: "states/s" },
    atMost("nine events in one order, found and told", (await bestSeconds("lock")) + (await bestSeconds("story")), "s", 20),
  ];
  await page.close();
  return rows;
}

// ---- the page on a slow machine ----

async function measureSlowMachine(site) {
  const rounds = [];
  for (let round = 0; round < ROUNDS; round += 1) rounds.push(await measureVisits(site));
  const best = (visit, key) => Math.min(...rounds.map((round) => round[visit][key])) / 1000;
  return [
    atMost("first paint, CPU 4x slower", best("first", "paint"), "s", 1),
    atMost("first finished run, CPU 4x slower", best("first", "run"), "s", 5),
    atMost("the same on a second visit", best("second", "run"), "s", 5.5),
  ];
}

// ---- responsiveness ----

async function measureLongestTask(browser, site) {
  const page = await browser.newPage();
  await page.goto(site.url + TASK);
  await page.locator("[data-test=editor][data-state=ready]").waitFor();
  const { cpuMs, wallMs } = await longestTask(page, () => run(page));
  await page.close();
  return { ...atMost("longest task of the page, first run", wallMs, "ms", 250), beside: { name: "CPU time", value: cpuMs } };
}

async function inNewPage(measure) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  return measure(page, (route) => page.goto(site.url + route)).finally(() => page.close());
}

const taskRow = (name, { cpuMs, wallMs }, limit = 50) => ({
  ...atMost(`${name}, CPU time`, cpuMs, "ms", limit),
  beside: { name: "wall time", value: wallMs },
});

async function measureCluster() {
  return [
    atLeast("cluster view, 25 nodes, 100 messages", Math.round(await inNewPage(frameRate)), "frames/s", 45),
    taskRow("longest task, 200,000 events", await inNewPage(longestTaskOfLongRun)),
  ];
}

async function measureDebugger() {
  const { slowestMs, replayMs } = await inNewPage(stepTimes);
  return { ...atMost("slowest debugger step, 20,000 events", slowestMs, "ms", 150), beside: { name: "first replay", value: replayMs } };
}

async function measureActions() {
  const times = (await inNewPage(actionTimes)).toSorted((a, b) => a.actionMs - b.actionMs);
  const row = (name, { actionMs, menuMs }, limit) => ({ ...atMost(name, actionMs, "ms", limit), beside: { name: "its menu", value: menuMs } });
  return [row("action in a task's run, median", times[times.length >> 1], 100), row(`at worst, in ${times.at(-1).task}`, times.at(-1), 1000)];
}

async function measureProject(slug) {
  const runs = [];
  for (const index of project(slug).stages.keys()) runs.push(await inNewPage((page, open) => stageTimes(page, open, slug, index + 1)));
  const { firstSeconds, seconds } = runs.toSorted((a, b) => b.seconds - a.seconds)[0];
  return { ...atMost(`slowest stage of ${slug}`, seconds, "s", 15), beside: { name: "first result", value: firstSeconds } };
}

async function measureGrading(week) {
  const seconds = (students) => inNewPage((page, open) => gradingTime(page, open, week, students));
  return { ...atMost(`grading 80 students, week ${week}`, await seconds(80), "s", 300), beside: { name: "4 students", value: await seconds(4) } };
}

async function measureSessions() {
  const seconds = [];
  for (let round = 0; round < ROUNDS; round += 1) seconds.push(await inNewPage(firstFrame));
  const { rate, longest } = await inNewPage(liveFrameRate);
  return [
    atMost("first frame of a demo, CPU 4x slower", Math.min(...seconds), "s", 4.5),
    atLeast("live, 25 nodes, 100 messages", Math.round(rate), "frames/s", LIVE_RATE_MIN),
    taskRow("its longest task", longest, 150),
    atLeast("live, the largest picture", Math.round(await inNewPage(pictureFrameRate)), "frames/s", LIVE_RATE_MIN),
    taskRow("live, 200,000 events, longest task", await inNewPage(longestTaskOfLongSession), 80),
  ];
}

async function measureChallenges() {
  const played = [];
  for (const slug of challenges) played.push(await inNewPage((page, open) => challengeTimes(page, open, slug)));
  const swapsMs = played.flatMap((times) => times.swapsMs).sort((a, b) => a - b);
  return [
    { ...atMost("from a swap to its day, at worst", swapsMs.at(-1), "ms", 500), beside: { name: "median", value: swapsMs[swapsMs.length >> 1] } },
    atLeast("the slowest day of a challenge", Math.round(Math.min(...played.map((times) => times.rate))), "frames/s", LIVE_RATE_MIN),
  ];
}

async function measureEmbed() {
  const rounds = [];
  for (let round = 0; round < ROUNDS; round += 1) rounds.push(await inNewPage((page) => firstFrameOfEmbed(page, site)));
  const sizes = await embedSizes(browser, site);
  const row = (use, rank, limit) => {
    const [brotli, gzip] = ["brotli", "gzip"].map((encoding) => sizes(use, encoding)).map((all) => all.at(rank === "median" ? all.length / 2 : -1));
    return { ...atMost(`embed, ${use}, ${rank} (${brotli.demo}), brotli`, brotli.kb, "KB", limit), beside: { name: "gzip", value: gzip.kb } };
  };
  return [
    row("still", "median", 120),
    row("still", "worst", 140),
    row("played", "median", 735),
    row("played", "worst", 945),
    atMost("an embed's first frame, CPU 4x slower", Math.min(...rounds), "s", 4.5),
  ];
}

async function measureSlowLine(name, path, limits) {
  const { picture, movement } = await slowVisit(browser, path);
  return [
    atMost(`${name} on a slow line, picture`, picture, "s", limits.picture),
    atMost(`${name} on a slow line, movement`, movement, "s", limits.movement),
  ];
}

const browser = await launch();
const site = await serve(dist);
const rows = await measureSizes();
rows.push(...(await measurePython(browser, site)));
rows.push(...(await measureSlowMachine(site)));
rows.push(await measureLongestTask(browser, site));
rows.push(await measureDebugger(), ...(await measureActions()));
for (const slug of projects) rows.push(await measureProject(slug));
rows.push(...(await measureCluster()), ...(await measureSessions()), ...(await measureEmbed()));
rows.push(...(await measureSlowLine("a post", "posts/fencing.html", { picture: 1.8, movement: 5.5 })));
rows.push(...(await measureSlowLine("the home page", "", { picture: 1.5, movement: 9.5 })));
rows.push(...(await measureChallenges()));
rows.push(await measureGrading(1), await measureGrading(7));
await browser.close();
await site.close();
writeFileSync(`${folder}/rows.json`, JSON.stringify(rows));
