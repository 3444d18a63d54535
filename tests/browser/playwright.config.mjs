// The settings of Playwright's runner. NETSPLIT_WORKERS sets how many tests run at once; the default is one per core.

import { OPTIONS } from "./support/chromium.mjs";
import { tierPattern } from "./support/tier.mjs";
import { TEST_MS_MAX, WAIT_MS_MAX } from "./support/waits.mjs";

// Each test starts with an empty cache, and most end before optimised code has paid for its compilation. So V8 optimises only the
// hottest WebAssembly, and cheaply. The journeys and the benchmarks keep the settings that users have.
const SHORT_VISITS = [
  "--wasm-tiering-budget=2000000000",
  "--no-wasm-inlining",
  "--no-wasm-loop-peeling",
  "--no-wasm-loop-unrolling",
  "--no-wasm-opt",
  "--no-maglev",
  "--no-turbofan",
];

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
    launchOptions: { ...OPTIONS, args: [...OPTIONS.args, `--js-flags=${SHORT_VISITS.join(",")}`] },
    actionTimeout: WAIT_MS_MAX,
    navigationTimeout: WAIT_MS_MAX,
    // Painting animations without a GPU is expensive. Tests that watch one use MOVING.
    reducedMotion: "reduce",
  },
};
