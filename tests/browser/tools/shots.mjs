// Takes screenshots for review. Usage: `node shots.mjs <folder> <route ...>`. It captures each route at three widths,
// in light and dark, with names like `task-01-messages-echo-390-dark.png`.

import { mkdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { launch } from "../support/chromium.mjs";
import { dist } from "../support/paths.mjs";
import { serve } from "../support/serve.mjs";
import { waitUntilStable } from "./stable.mjs";

const SIZES = [[1440, 900], [1024, 768], [390, 844]];
const THEMES = ["light", "dark"];

function fileName(route, width, theme) {
  const slug = route.replace(/[^\w-]+/g, "-").replace(/^-+|-+$/g, "") || "home";
  return `${slug}-${width}-${theme}.png`;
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

const [folder, ...routes] = process.argv.slice(2);
if (routes.length === 0) {
  console.error("usage: ./dev shots <folder> [route ...]");
  process.exit(2);
}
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
