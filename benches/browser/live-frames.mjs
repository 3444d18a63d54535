// Measures only the row "live, 25 nodes, 100 messages" of bench.mjs, on the site in dist/. Usage: `node live-frames.mjs`.

import { LIVE_RATE_MIN, liveFrameRate } from "./bench-sessions.mjs";
import { launch } from "../../tests/browser/support/chromium.mjs";
import { dist } from "../../tests/browser/support/paths.mjs";
import { serve } from "../../tests/browser/support/serve.mjs";

const [browser, site] = [await launch(), await serve(dist)];
const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
const { rate } = await liveFrameRate(page, (route) => page.goto(site.url + route));
await browser.close();
await site.close();
console.log(`${Math.round(rate)} frames per second; the budget is ${LIVE_RATE_MIN} or more`);
process.exitCode = Math.round(rate) >= LIVE_RATE_MIN ? 0 : 1;
