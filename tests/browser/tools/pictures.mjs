// Regenerates the pictures in docs/pictures, benches/pictures and www/pictures from dist/. The moving picture needs ffmpeg.

import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, statSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { deflateSync } from "node:zlib";
import { runDay, swap } from "../support/challenge.mjs";
import { launch } from "../support/chromium.mjs";
import { mistakes, openAsOnePage, program, run, setProgram } from "../support/course.mjs";
import { FRAME_MS, advance, takeOverFrames } from "../support/frames.mjs";
import { dist, root } from "../support/paths.mjs";
import { serve } from "../support/serve.mjs";
import { LAPTOP, RAFT, SMALL_LAPTOP, button, leader, openSession, part, playStep, says, settled } from "../support/session.mjs";
import { saveSheet } from "./contact-sheet.mjs";
import { takeHomePictures } from "./home-pictures.mjs";
import { fourMoments } from "./moments.mjs";
import { overviews } from "./overviews.mjs";

const folder = fileURLToPath(new URL("../../../docs/pictures/", import.meta.url));
const GIF_BYTES_MAX = 1_000_000;

async function save(page, name) {
  await page.mouse.move(0, 0);
  await page.evaluate(() => document.activeElement.blur());
  // Nodes glide to their side of a partition.
  await page.waitForTimeout(1_500);
  await page.screenshot({ path: `${folder}${name}.png` });
}

async function openWithStoppedClock(fixtures, route) {
  await fixtures.page.addInitScript(takeOverFrames);
  await openSession(fixtures, route);
  // The prerendered page needs frames to make way for the app.
  while (await fixtures.page.locator("#still").count()) await fixtures.page.evaluate(() => globalThis.nextFrame(0));
}

async function guidedTask({ page, open }) {
  const task = "07-consensus/election-restriction";
  await page.setViewportSize({ width: 1366, height: 720 });
  await openAsOnePage(page, open, task);
  await setProgram(page, program(task, "attempts/1"));
  await run(page);
  await part(page, "next-part").click();
  await page.locator(".part-choice:visible").first().click();
  await says(page, "verdict", "still open");
  await page.locator("[data-playing=false]").first().waitFor();
  await save(page, "guided-task");
}

const LONELY_COUNTER = `from sim import node, reply

adds = []

@node.on("add")
def add(msg):
    adds.append(msg["body"]["delta"])
    reply(msg, {"type": "add_ok"})

@node.on("read")
def read(msg):
    reply(msg, {"type": "read_ok", "value": sum(adds)})
`;
const WRONG_PROGRAMS = [
  ["01-messages/echo", program("01-messages/echo", "solution").replace('"type": "echo_ok"', '"type": "echo"')],
  ["07-consensus/log-matching", mistakes("07-consensus/log-matching")[0].text.replace(/^#.*\n/gm, "").trimStart()],
  ["projects/counter?stage=2", LONELY_COUNTER],
];

async function momentsOf([task, wrong], options) {
  const page = await browser.newPage({ ...options, reducedMotion: "reduce" });
  return fourMoments(page, `${site.url}#/${task}`, wrong).finally(() => page.close());
}

async function taskMoments({ page }) {
  await saveSheet(page, await momentsOf(WRONG_PROGRAMS[0], SMALL_LAPTOP), 2, `${folder}task-moments.png`);
}

async function momentSheets({ page }) {
  await page.setViewportSize({ width: 2400, height: 600 });
  for (const [width, height, columns] of [[1366, 650, 4], [1920, 1080, 4], [390, 664, 8]]) {
    const shots = [];
    for (const wrong of WRONG_PROGRAMS) {
      for (const colorScheme of ["light", "dark"]) shots.push(...(await momentsOf(wrong, { viewport: { width, height }, colorScheme })));
    }
    await saveSheet(page, shots, columns, `${root}benches/pictures/moments-${width}.jpg`);
  }
}

async function raftPartition({ page, open }) {
  await openSession({ page, open }, `${RAFT}?step=3`);
  await page.locator(".guide-choice").first().click();
  await playStep(page);
  await save(page, "raft-partition");
}

async function tiers({ page, open }) {
  const file = deflateSync(readFileSync(new URL("tiers.toml", import.meta.url))).toString("base64url");
  await page.setViewportSize({ width: 900, height: 540 });
  await openSession({ page, open }, `#/demo?file=1${file}&view=embed&show=cluster`);
  await playStep(page);
  await page.mouse.move(0, 0);
  await part(page, "arena").screenshot({ path: `${folder}tiers.png` });
}

async function challenge({ page, open }) {
  await page.setViewportSize({ width: 1366, height: 650 });
  await open("#/demo/big-sale");
  await runDay(page);
  await swap(page, "cache", "Expires after 1 s");
  await page.locator(".story-value").first().waitFor();
  await page.mouse.move(0, 0);
  await save(page, "challenge");
}

async function puzzle({ page, open }) {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open("#/demo/charged-twice");
  await page.locator("#app [data-number='2']").click();
  await page.locator(".is-evidence").waitFor();
  await save(page, "puzzle");
}

async function presenter({ page, open }) {
  await openSession({ page, open }, `${RAFT}?step=3&view=present`);
  await save(page, "presenter");
}

async function movingPicture({ page, open }) {
  await openWithStoppedClock({ page, open }, "#/");
  const [frames, clip] = [[], await page.locator(".hero-demo").boundingBox()];
  const record = () => advance(page).then(async () => frames.push(await page.screenshot({ clip })));
  async function scene(label, leaders, extraFrames = 18) {
    await button(page, label).click();
    await settled(page);
    do await record();
    while ((await leader(page).count()) !== leaders);
    for (let frame = 0; frame < extraFrames; frame += 1) await record();
  }
  for (let frame = 0; frame < 12; frame += 1) await record();
  await scene("Crash the leader", 1, 50);
  await scene("Split the network", 2);
  encodeGif(frames, `${folder}raft.gif`);
}

const homePictures = () => takeHomePictures(browser, site);

function encodeGif(frames, file) {
  const filter = "split[a][b];[a]palettegen=max_colors=48[palette];[b][palette]paletteuse=dither=none";
  const options = ["-y", "-v", "error", "-f", "image2pipe", "-framerate", String(1000 / FRAME_MS), "-i", "-", "-vf", filter];
  execFileSync("ffmpeg", [...options, file], { input: Buffer.concat(frames) });
  if (statSync(file).size > GIF_BYTES_MAX) throw new Error(`${file} is larger than ${GIF_BYTES_MAX} bytes`);
}

mkdirSync(folder, { recursive: true });
const [browser, site] = [await launch(), await serve(dist)];
const pictures = [guidedTask, taskMoments, momentSheets, raftPartition, tiers, challenge, puzzle, presenter, movingPicture, homePictures, overviews];
for (const take of pictures.filter(({ name }) => name.includes(process.argv[2] ?? ""))) {
  const page = await browser.newPage(LAPTOP);
  await take({ page, open: (route) => page.goto(site.url + route) });
  await page.close();
}
await browser.close();
await site.close();
