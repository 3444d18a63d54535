// Takes the three pictures of the home page, each in light and in dark colours.

import { writeFileSync } from "node:fs";
import UPNG from "upng-js";
import { mistakes, readAsOnePage, run, setProgram, showColumn } from "../support/course.mjs";
import { frameOf } from "../support/host.mjs";
import { root } from "../support/paths.mjs";
import { openSession } from "../support/session.mjs";

const WIDTH = 768;
const COLOURS = 96;
const SETTLE_MS = 1_500;

async function learn({ page, open }) {
  const task = "07-consensus/commit-index";
  await open(`#/${task}`);
  await page.locator("#still").waitFor({ state: "detached" });
  await readAsOnePage(page);
  await showColumn(page, "code");
  await setProgram(page, mistakes(task).find(({ text }) => text.includes("fails: needs-majority")).text);
  await run(page);
  await page.locator(".evidence-step").first().waitFor();
  await page.addStyleTag({ content: ".arena { opacity: 0 !important }" });
  return page.locator(".cluster-picture");
}

async function embed({ page, open }) {
  await open("posts/retries.html");
  const heading = page.getByRole("heading", { name: "A short pause" });
  await page.addStyleTag({ content: "body { background: light-dark(#fffefc, #1b1f26) } h2 { padding-top: 16px } p, netsplit-demo { margin-block: 0 8px }" });
  await heading.evaluate((element) => element.scrollIntoView());
  const frame = await frameOf(page.locator("netsplit-demo[controls=live][steps='3-4'] iframe:not([inert])"));
  await frame.locator("[data-settled=true]").waitFor();
  return heading;
}

async function present({ page, open }) {
  await openSession({ page, open }, "#/demo/raft-log?step=3&view=present&show=cluster");
  return page.locator(".presenter");
}

// Each function returns the element at which its picture begins.
const PICTURES = [[learn, { width: 440, height: 800 }], [embed, { width: 440, height: 800 }], [present, { width: 640, height: 480 }]];

export async function takeHomePictures(browser, site) {
  for (const [show, viewport] of PICTURES) {
    for (const colorScheme of ["light", "dark"]) {
      const page = await browser.newPage({ viewport, colorScheme, deviceScaleFactor: WIDTH / viewport.width, reducedMotion: "reduce", bypassCSP: true });
      const first = await show({ page, open: (route) => page.goto(site.url + route) });
      await page.waitForTimeout(SETTLE_MS);
      const height = viewport.width * 0.75;
      const clip = { x: 0, y: Math.min((await first.boundingBox()).y, viewport.height - height), width: viewport.width, height };
      const image = UPNG.decode(await page.screenshot({ clip }));
      writeFileSync(`${root}www/pictures/${show.name}-${colorScheme}.png`, new Uint8Array(UPNG.encode(UPNG.toRGBA8(image), image.width, image.height, COLOURS)));
      await page.close();
    }
  }
}
