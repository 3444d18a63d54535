// Runs every *.test.mjs below this folder in Chromium against the built site. `node run.mjs WORD` runs only the tests whose
// name contains WORD. Further options go to Playwright's runner, such as `--repeat-each 5` or `--trace on`.

import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import { dist } from "./support/paths.mjs";
import { printChangedTopics } from "./support/tier.mjs";

// The reporter prints `task/cluster: a long run`, where Playwright has `task/cluster.test.mjs a long run`.
const patternOf = (word) => word.replace(/[^\w :-]/g, "\\$&").replaceAll("-", "[-/]").replace(/: |:$/g, "(: |\\.test\\.mjs +)");

if (!existsSync(`${dist}/index.html`)) {
  console.log(`There is no site in ${dist} to test: run ./dev build first.\n0 passed, 1 failed`);
  process.exit(1);
}
printChangedTopics();
// Playwright sets FORCE_COLOR for its workers, and Node warns if both are set. Our reporter prints no colours.
delete process.env.NO_COLOR;
const options = process.argv.slice(2);
if (options.length && !options[0].startsWith("--")) options[0] = `--grep=${patternOf(options[0])}`;
const runner = createRequire(import.meta.url).resolve("@playwright/test/cli");
const config = fileURLToPath(new URL("playwright.config.mjs", import.meta.url));
const words = [runner, "test", "--config", config, "--pass-with-no-tests", ...options];
process.exitCode = spawnSync(process.execPath, words, { stdio: "inherit" }).status ?? 1;
