// Tests that an element without a theme looks like its host page.

import { expect, test } from "../support/harness.mjs";
import { ARTICLE, demoFrame, element } from "../support/host.mjs";

test("an element follows its host's colours instead of the reader's setting, unless it has a theme", async ({ page, site, openArticle }) => {
  await page.emulateMedia({ colorScheme: "dark" });
  await openArticle(element(site));
  const root = (await demoFrame(page)).locator("html");
  await expect(root).toHaveAttribute("data-theme", "light");
  for (const [style, theme] of [["color-scheme: light dark", "dark"], ["color: #777", "light"], ["color: oklch(0.9 0.02 250)", "dark"], ["", "light"]]) {
    await page.locator("html").evaluate((host, text) => (host.style.cssText = text), style);
    await expect(root, style).toHaveAttribute("data-theme", theme);
  }
  await page.locator("netsplit-demo").evaluate((demo) => demo.setAttribute("theme", "auto"));
  await expect(root).toHaveAttribute("data-theme", "dark");
}, ARTICLE);
