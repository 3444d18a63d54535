// The settings of Playwright's runner. NETSPLIT_WORKERS sets how many tests run at once; the default is one per core.

import { OPTIONS } from "./support/chromium.mjs";
import { tierPattern } from "./support/tier.mjs";
import { TEST_MS_MAX, WAIT_MS_MAX } from "./support/waits.mjs";

export default {
  // ./dev recipes runs the tests of a folder beside this one.
  testDir: `../${process.env.TEST_FOLDER ?? "browser"}`,
  testMatch: "*.test.mjs",
  grep: tierPattern(),
  outputDir: "../../target/browser-tests",
  reporter: "./support/reporter.mjs",
  fullyParallel: true,
  workers: Number(process.env.NETSPLIT_WORKERS) || "100%",
  timeout: TEST_MS_MAX,
  expect: { timeout: WAIT_MS_MAX, toPass: { timeout: WAIT_MS_MAX } },
  // The tests are plain JavaScript, which Babel needn't translate.
  build: { external: ["**"] },
  use: {
    // Each test starts with an empty cache, and calls few of a module's functions. Chromium then validates only those.
    launchOptions: { ...OPTIONS, args: [...OPTIONS.args, "--js-flags=--wasm-lazy-validation"] },
    actionTimeout: WAIT_MS_MAX,
    navigationTimeout: WAIT_MS_MAX,
    // Painting animations without a GPU is expensive. Tests that watch one use MOVING.
    reducedMotion: "reduce",
  },
};
