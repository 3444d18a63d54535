// Drives Chromium through Playwright, with the settings of the other browser tests.

import { chromium } from "playwright-core";
import { OPTIONS } from "../../browser/support/chromium.mjs";
import { openPage } from "./page.mjs";

// Chromium looks up some of Google's hosts even without background networking.
const ONLY_LOOPBACK = "--host-resolver-rules=MAP localhost 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1";

export async function start(viewport) {
  const browser = await chromium.launch({ ...OPTIONS, args: [...OPTIONS.args, ONLY_LOOPBACK], timeout: 0 });
  return {
    newDriver: async () => openPage(await browser.newContext({ viewport, reducedMotion: "reduce" })),
    stop: () => browser.close(),
  };
}
