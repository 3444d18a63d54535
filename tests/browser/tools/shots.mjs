// Takes screenshots for review. Usage: `node shots.mjs <folder> [route ...]`, where the default route is "#/". It
// captures each route at three widths, in light and dark, with names like `task-01-messages-echo-390-dark.png`.

import { mkdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { launch } from "../support/chromium.mjs";
import { dist } from "../support/paths.mjs";
import { serve } from "../support/serve.mjs";

const SIZES = [[1440, 900], [1024, 768], [390, 844]];
const THEMES = ["light", "dark"];
// Transitions and late layout need this much time after the last request.
const SETTLE_MS = 400;

function fileName(route, width, theme) {
  const slug = route.replace(/[^\w-]+/g, "-").replace(/^-+|-+$/g, "") || "home";
  return `${slug}-${width}-${theme}.png`;
}

async function waitUntilStable(page) {
  await page.waitForLoadState("networkidle");
  await page.locator("h1").first().waitFor({ timeout: 15_000 }).catch(() => console.log("     no heading appeared"));
  await page.evaluate(() => document.fonts.ready);
  await page.waitForTimeout(SETTLE_MS);
}

async function takeScreenshot(browser, url, route, [width, height], theme, folder) {
  const context = await browser.newContext({ viewport: { width, height }, colorScheme: theme });
  const page = await context.newPage();
  page.on("pageerror", (error) => console.log(`     ${route}: ${error.message}`));
  await page.goto(url + route);
  await waitUntilStable(page);
  const path = join(folder, fileName(route, width, theme));
  await page.screenshot({ path, fullPage: true });
  console.log(path);
  await context.close();
}

const [folder, ...routeArguments] = process.argv.slice(2);
if (!folder) {
  console.error("usage: node tests/browser/tools/shots.mjs <folder> [route ...]");
  process.exit(2);
}
const routes = routeArguments.length ? routeArguments : ["#/"];
mkdirSync(resolve(folder), { recursive: true });
const site = await serve(dist);
const browser = await launch();
for (const route of routes) {
  for (const size of SIZES) {
    for (const theme of THEMES) await takeScreenshot(browser, site.url, route, size, theme, folder);
  }
}
await browser.close();
await site.close();
