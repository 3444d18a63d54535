// Drives Chromium through Playwright, with the settings of the other browser tests.

import { launch } from "../../browser/support/chromium.mjs";
import { openPage } from "./page.mjs";
import { findProgram } from "./programs.mjs";

export const missing = findProgram(process.env.CHROMIUM ?? "/usr/bin/chromium") ? undefined : "chromium";

export async function start(viewport) {
  const browser = await launch();
  return {
    newDriver: async () => openPage(await browser.newContext({ viewport, reducedMotion: "reduce" })),
    stop: () => browser.close(),
  };
}
