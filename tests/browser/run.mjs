// Runs every *.test.mjs of this folder in Chromium against dist/. `node run.mjs WORD` runs only the tests whose name
// contains WORD. It prints one line per test, and then `N passed, M failed`.

import { existsSync, readdirSync } from "node:fs";
import { launch } from "./support/chromium.mjs";
import { run, tests } from "./support/harness.mjs";
import { dist } from "./support/paths.mjs";

// ./dev recipes runs the tests of a folder beside this one.
const folder = new URL(`../${process.env.TEST_FOLDER ?? "browser"}/`, import.meta.url);

async function collectTests(filter) {
  const selected = [];
  for (const file of readdirSync(folder, { recursive: true }).filter((name) => name.endsWith(".test.mjs")).sort()) {
    tests.length = 0;
    await import(new URL(file, folder));
    for (const test of tests) selected.push({ ...test, name: `${file.replace(".test.mjs", "")}: ${test.name}` });
  }
  return selected.filter((test) => test.name.includes(filter));
}

function report(name, problems, seconds) {
  console.log(`${problems.length ? "FAIL" : "ok  "} ${name} (${seconds.toFixed(1)} s)`);
  for (const problem of problems) console.log(`     ${problem.replaceAll("\n", "\n     ")}`);
}

async function runAll(selected) {
  const browser = await launch();
  let failed = 0;
  for (const test of selected) {
    const start = performance.now();
    const problems = await run(test, browser, dist);
    report(test.name, problems, (performance.now() - start) / 1000);
    if (problems.length) failed += 1;
  }
  await browser.close();
  return failed;
}

function finish(passed, failed) {
  console.log(`${passed} passed, ${failed} failed`);
  process.exitCode = failed ? 1 : 0;
}

if (!existsSync(`${dist}/index.html`)) {
  console.log("There is no dist/ to test: run ./dev build first.");
  finish(0, 1);
} else {
  const selected = await collectTests(process.argv[2] ?? "");
  const failed = await runAll(selected);
  finish(selected.length - failed, failed);
}
