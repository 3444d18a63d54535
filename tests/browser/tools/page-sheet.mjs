// Makes one contact sheet of every kind of page, on a laptop and on a phone. Usage: `node page-sheet.mjs <folder>`.
// The sheet `pages.png` has the top of each page. The whole pages lie beside it, with names like `course-390.png`.

import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { launch } from "../support/chromium.mjs";
import { dist } from "../support/paths.mjs";
import { serve } from "../support/serve.mjs";
import { PHONE, SMALL_LAPTOP } from "../support/session.mjs";
import { saveGroups } from "./contact-sheet.mjs";
import { PAGE_KINDS } from "./page-kinds.mjs";
import { waitUntilStable } from "./stable.mjs";

const DEVICES = [SMALL_LAPTOP, { ...PHONE, viewport: { width: 390, height: 664 } }];
const HEIGHT_MAX = 1_400;
const WAIT_MS_MAX = 90_000;
const COLUMNS = 5;
const SHEET_WIDTH = 4_000;

async function open(page, { address, prepare }) {
  await page.goto(site.url + address);
  await prepare?.(page);
  await waitUntilStable(page);
}

function report(kind, error) {
  console.error(`${kind.name}: ${error.message}`);
  process.exitCode = 1;
}

async function shoot(kind, device) {
  const page = await browser.newPage({ ...device, reducedMotion: "reduce", serviceWorkers: "block" });
  page.setDefaultTimeout(WAIT_MS_MAX);
  page.on("pageerror", (error) => report(kind, error));
  // A page that doesn't get ready belongs on the sheet too.
  await open(page, kind).catch((error) => report(kind, error));
  const { width } = device.viewport;
  await page.screenshot({ path: join(folder, `${kind.name}-${width}.png`), fullPage: true });
  const buffer = await page.screenshot({ fullPage: true, clip: { x: 0, y: 0, width, height: HEIGHT_MAX } });
  await page.close();
  return { buffer, width };
}

const [folder] = process.argv.slice(2);
mkdirSync(folder, { recursive: true });
const site = await serve(dist);
const browser = await launch();
const groups = [];
for (const kind of PAGE_KINDS) {
  console.log(kind.name);
  const shots = [];
  for (const device of DEVICES) shots.push(await shoot(kind, device));
  groups.push({ title: kind.name, shots });
}
const sheet = await browser.newPage({ viewport: { width: SHEET_WIDTH, height: 400 } });
await saveGroups(sheet, groups, COLUMNS, join(folder, "pages.png"));
await browser.close();
await site.close();
