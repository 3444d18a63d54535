// Tests the Embed dialog by using what it writes, and the look of embeds in frames of many sizes.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { assertAccessible } from "../support/accessibility.mjs";
import { fromMenu, openTask, run, showColumn, showOptions } from "../support/course.mjs";
import { painted, rendered } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { ARTICLE, demoFrame, withStyles } from "../support/host.mjs";
import { CLIPBOARD, RAFT, button, digest, keys, openSession, part, phase, says } from "../support/session.mjs";
import { ECHO } from "../support/work.mjs";

async function copySnippet(page, fields) {
  for (const [name, label] of Object.entries(fields)) await page.locator(`[name="${name}"]`).selectOption({ label });
  await rendered(page);
  const snippet = (await part(page, "snippet").textContent()).trim();
  await button(page, "Copy the snippet").click();
  await expect.poll(() => page.evaluate(async () => (await navigator.clipboard.readText()).trim())).toBe(snippet);
  return snippet;
}

async function savePicture(page, format) {
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, `Save as ${format}`).click()]);
  return readFile(await download.path());
}

test("the snippets open a step, or the author's own session", async ({ page, site, open, openArticle }) => {
  await openSession({ page, open }, `${RAFT}?step=2`);
  await keys(page, "1", "p");
  const expected = await digest(page);
  await button(page, "Embed").click();
  await assertAccessible(page);
  const plain = await copySnippet(page, { "Opens at": "Step 4 of 6", Theme: "Dark" });
  await page.getByLabel("Accent colour").fill("#aa0044");
  const scripted = await copySnippet(page, { "Opens at": "This moment, with my actions and code", Format: "Script, with automatic height" });
  assert.match(scripted, /theme="dark" accent="aa0044"/);
  await openArticle(`<style>iframe { height: auto }</style>${plain}${scripted}`, withStyles(site));
  await expect(page.locator("body > iframe")).toHaveCSS("height", "600px");
  await phase(await demoFrame(page, 0), 4, "ready");
  assert.equal(await digest(await demoFrame(page, 1)), expected);
}, { ...CLIPBOARD, ...ARTICLE });

test("a task's dialog offers its live runs, and the element keeps a run's programs and scenario", async ({ page, open, openArticle }) => {
  const task = "25-time/causal-broadcast";
  await openTask(page, open, task);
  await fromMenu(page, "Embed");
  const plain = await copySnippet(page, { "Opens at": "Live run: mistake “skips a post”", Controls: "Only play and pause" });
  expect(plain).toContain(`#/${task}?view=embed&amp;program=mistake-skips-a-post&amp;controls=none`);
  await openSession({ page, open }, `#/${task}?program=solution&beside=starter&scenario=backwards`);
  await button(page, "Embed").click();
  await openArticle(await copySnippet(page, { Format: "Script, with automatic height" }));
  const frame = await demoFrame(page);
  await expect(frame.locator(".arena")).toHaveCount(2);
  await says(frame, "session", "A conversation reaches n3 backwards");
}, CLIPBOARD);

/** Looks at the left half, which has the cluster. */
async function shareOfAccent(source) {
  const image = Object.assign(new Image(), { src: source });
  await image.decode();
  const canvas = new OffscreenCanvas(400, 250).getContext("2d");
  canvas.drawImage(image, 0, 0, 800, 250);
  const pixels = new Uint32Array(canvas.getImageData(0, 0, 400, 250).data.buffer);
  return pixels.filter((pixel) => pixel === 0xff944f1b).length / pixels.length;
}

test("both pictures show the leader without the site's styles", async ({ page, open }) => {
  await openSession({ page, open }, "#/demo/raft-log?step=3");
  await button(page, "Embed").click();
  const [svg, png] = [await savePicture(page, "SVG"), await savePicture(page, "PNG")];
  for (const text of [">leader<", ">partition<", ">Each node", "font/woff2"]) assert.ok(svg.includes(text), text);
  assert.equal(png.readUInt32BE(16), 1600);
  for (const [type, bytes] of [["svg+xml", svg], ["png", png]]) {
    const share = await page.evaluate(shareOfAccent, `data:image/${type};base64,${bytes.toString("base64")}`);
    assert.ok(share > 0.005 && share < 0.05, `${type}: ${share}`);
  }
});

test("a task has a snippet with its seed, and a picture after a run", async ({ page, open }) => {
  await openTask(page, open, ECHO);
  await showOptions(page);
  await part(page, "seed-input").fill("42");
  await fromMenu(page, "Embed");
  await says(page, "snippet", `#/${ECHO}?view=embed&amp;seed=42`);
  await button(page, "Save as SVG").click();
  await says(page, "embed", "Press Run");
  await page.keyboard.press("Escape");
  await run(page);
  await fromMenu(page, "Embed");
  assert.ok((await savePicture(page, "SVG")).includes(">n1<"));
});

test("a cluster in a hidden column gives advice instead of an empty picture", async ({ page, open }) => {
  await openTask(page, open, ECHO);
  await run(page);
  await page.setViewportSize({ width: 390, height: 664 });
  await showColumn(page, "code");
  await fromMenu(page, "Embed");
  await button(page, "Save as PNG").click();
  await says(page, "embed", "no cluster to draw on the screen");
});

test("a narrow task opens with its lesson, and Run in view", async ({ page, open }) => {
  await open(`#/${ECHO}?view=embed`);
  await page.locator(".lesson-column h1").waitFor();
  await run(page);
  await part(page, "arena").waitFor();
  await assertAccessible(page);
}, ARTICLE);

test("a demo fits frames of any size, and stays readable with any accent", async ({ page, open }) => {
  for (const query of ["controls=steps&accent=ff0", "controls=full&accent=00f&theme=dark", "controls=none&accent=fff"]) {
    await openSession({ page, open }, `${RAFT}?view=embed&step=3&${query}`);
    for (const [width, height] of [[320, 480], [360, 770], [1200, 400], [700, 780]]) {
      await page.setViewportSize({ width, height });
      await painted(page);
      await expect(async () => {
        expect(await page.locator("html").evaluate((root) => [root.scrollWidth, root.scrollHeight])).toEqual([width, height]);
        // The cluster and the picture of its data share their room. In a narrow frame, the step's one view has the room of both.
        const names = width > 600 ? ["arena", "run-picture"] : ["arena"];
        for (const name of names) {
          const box = await part(page, name).boundingBox();
          expect(box.width * box.height).toBeGreaterThan((width * height * 0.3) / names.length);
        }
      }, `${query} at ${width} px`).toPass();
    }
    await assertAccessible(page);
  }
});
