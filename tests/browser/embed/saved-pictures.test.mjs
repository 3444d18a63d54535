// Tests the pictures that the menu Embed saves: SVG files, and animations of the steps.

import { readFile } from "node:fs/promises";
import { deflateSync } from "node:zlib";
import { expect, test } from "../support/harness.mjs";
import { LAPTOP, button, keys, openSession, part, phase, playStep, settled } from "../support/session.mjs";

const PAIR = "#/06-elections/fencing-token?program=solution&beside=mistake-token-not-compared";
const JAPANESE = "リーダーは過半数の票を得るまで待ちます。".repeat(9);
const THAI = "ผู้นำจะรอจนกว่าจะได้รับคะแนนเสียงข้างมาก".repeat(6);
const LONG_NAME = "node_".repeat(50);

/** `steps` has the fields of each step, as TOML. */
function demoWith(...steps) {
  const file = `title = "Votes"\nmodule = "raft"\nnodes = 3\n${steps.map((fields) => `[[steps]]\nfor_ms = 5\n${fields}\n`).join("")}`;
  return `#/demo?file=1${deflateSync(file).toString("base64url")}`;
}

async function save(page, label) {
  const [download] = await Promise.all([page.waitForEvent("download", { timeout: 120_000 }), button(page, label).click()]);
  return readFile(await download.path());
}

/** Returns the width of a GIF file, and the seconds for which each frame stays. */
function decode(page, gif) {
  return page.evaluate(async (base64) => {
    const decoder = new ImageDecoder({ data: Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0)), type: "image/gif" });
    await Promise.all([decoder.tracks.ready, decoder.completed]);
    const images = [];
    while (images.length < decoder.tracks.selectedTrack.frameCount) images.push((await decoder.decode({ frameIndex: images.length })).image);
    return { width: images[0].displayWidth, seconds: images.map(({ duration }) => duration / 1e6) };
  }, gif.toString("base64"));
}

/** Returns the texts of an SVG file with their boxes, and the size of the picture. */
async function layOut(page, svg) {
  const viewer = await page.context().newPage();
  await viewer.setContent(`<body style="margin: 0">${svg}`);
  const layout = await viewer.locator("body > svg").evaluate(async (root) => {
    await document.fonts.ready;
    const describe = (line) => ({
      text: line.textContent, isCaption: line.parentNode === root, keepsSpaces: line.getAttribute("xml:space") === "preserve",
      ...line.getBoundingClientRect().toJSON(),
    });
    return { lines: [...root.querySelectorAll("text")].map(describe), ...root.getBoundingClientRect().toJSON() };
  });
  await viewer.close();
  return layout;
}

/** Returns the caption of an SVG file, which must lie inside the picture. */
async function captionOf(page, svg) {
  const { lines, right, bottom } = await layOut(page, svg);
  const caption = lines.filter((line) => line.isCaption);
  expect(caption.filter((line) => line.right > right || line.bottom > bottom)).toEqual([]);
  expect(caption.filter((line) => !line.keepsSpaces), "librsvg would join these words").toEqual([]);
  expect(caption.filter((line) => line.text.startsWith(" ")), "a space would indent these lines").toEqual([]);
  return caption.map((line) => line.text).join("").trim();
}

/** Saves the steps as a GIF. Returns the file, and the SVG files from which its frames were drawn. */
async function record(page) {
  await page.evaluate(() => {
    const create = URL.createObjectURL;
    globalThis.blobs = [];
    URL.createObjectURL = (blob) => (globalThis.blobs.push(blob), create(blob));
  });
  await button(page, "Embed").click();
  const gif = await save(page, "Save the steps as GIF");
  const frames = await page.evaluate(() => Promise.all(globalThis.blobs.filter(({ type }) => type.includes("svg")).map((blob) => blob.text())));
  return { gif, frames };
}

test("a saved picture has both sides of a pair and the caption, or the timeline", async ({ page, open }) => {
  await openSession({ page, open }, PAIR);
  await playStep(page);
  const lastWord = (await part(page, "step-result").innerText()).match(/(\w+)\W*$/)[1];
  await button(page, "Embed").click();
  const pair = String(await save(page, "Save as SVG"));
  for (const text of ["Solution", "token not compared", lastWord]) expect(pair).toContain(text);
  await openSession({ page, open }, "#/demo/raft-election?step=2");
  await keys(page, "t");
  await part(page, "timeline").waitFor();
  await button(page, "Embed").click();
  expect(String(await save(page, "Save as SVG"))).not.toContain("Votes for a leader");
}, LAPTOP);

test("a caption is whole in every language, and with a long name", async ({ page, open }) => {
  const caption = `Here n1 is a follower. ${JAPANESE} ${THAI} ${LONG_NAME}`;
  await openSession({ page, open }, demoWith(`result = "${caption}"`));
  await playStep(page);
  await button(page, "Embed").click();
  expect(await captionOf(page, await save(page, "Save as SVG"))).toBe(caption);
}, LAPTOP);

test("a saved picture doesn't give away the answer to the open question", async ({ page, open }) => {
  await openSession({ page, open }, "#/demo/raft-election?step=2");
  const hidden = page.locator("[data-asking] .d-caption text").first();
  await expect(hidden).toHaveCSS("visibility", "hidden");
  await button(page, "Embed").click();
  const { lines } = await layOut(page, await save(page, "Save as SVG"));
  expect(lines.map(({ text }) => text)).not.toContain(await hidden.textContent());
}, LAPTOP);

test("a title that is too long for its side of a pair ends there", async ({ page, open }) => {
  await openSession({ page, open }, PAIR);
  await page.locator(".side-title").first().evaluate((title, text) => title.replaceChildren(text), LONG_NAME);
  await button(page, "Embed").click();
  const { lines, width } = await layOut(page, await save(page, "Save as SVG"));
  const title = lines.find(({ text }) => text.startsWith("node_"));
  expect(title.text).toMatch(/…$/);
  expect(title.right).toBeLessThan(width / 2);
}, LAPTOP);

test("the steps are saved as a GIF of 680 pixels", async ({ page, open }) => {
  await openSession({ page, open }, "#/18-orchestration/resource-quotas?program=solution");
  await button(page, "Embed").click();
  const { width, seconds } = await decode(page, await save(page, "Save the steps as GIF"));
  expect(width).toBe(680);
  expect(seconds.length).toBeGreaterThan(5);
}, LAPTOP);

test("a GIF shows a step's button and all of a long text, and the page returns to its step", async ({ page, open }) => {
  const long = `${"The leader waits for a majority of the votes. ".repeat(20)}The end.`;
  const steps = [`text = "${long}"\nbutton = "Let n1 wait"\nresult = "One."`, `text = "Two."\nresult = "${JAPANESE}"`];
  await openSession({ page, open }, `${demoWith(...steps)}&step=2`);
  const { gif, frames } = await record(page);
  expect(`${await captionOf(page, frames[0])} ${await captionOf(page, frames[1])}`).toBe(`${long} Let n1 wait`);
  expect(await captionOf(page, frames.at(-1))).toBe(JAPANESE);
  // The text has nine sentences, and each takes at least two seconds to read.
  expect((await decode(page, gif)).seconds.at(-1)).toBeGreaterThan(9 * 2);
  await settled(page);
  await phase(page, 2, "ready");
}, LAPTOP);

test("every frame of a step without an introduction has its result", async ({ page, open }) => {
  await openSession({ page, open }, demoWith('result = "The only sentence."'));
  const { frames } = await record(page);
  expect(frames.length).toBeGreaterThan(2);
  for (const frame of [frames[0], frames[1], frames.at(-1)]) expect(await captionOf(page, frame)).toBe("The only sentence.");
}, LAPTOP);

test("in the first frame of a pair, no label covers another", async ({ page, open }) => {
  await openSession({ page, open }, PAIR);
  const { lines } = await layOut(page, (await record(page)).frames[0]);
  const labels = lines.filter(({ text }) => text === "A later moment of this run");
  const overlap = (one, other) => one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom;
  expect(labels).toHaveLength(2);
  expect(lines.filter((line) => labels.some((label) => label !== line && overlap(label, line)))).toEqual([]);
}, LAPTOP);
