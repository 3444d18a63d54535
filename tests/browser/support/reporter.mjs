// Prints one line per test, the time of each file, and then `N passed, M failed`, which ./dev test reads.

import { stripVTControlCharacters } from "node:util";

const seconds = (ms) => `${(ms / 1000).toFixed(1)} s`;

function printError({ stack, message, value }) {
  console.log(stripVTControlCharacters(stack ?? message ?? value).replace(/^/gm, "     "));
}

export default class Reporter {
  #passed = 0;
  #failed = 0;
  #skipped = 0;
  #msByFile = new Map();

  printsToStdio = () => true;
  onStdOut = (text) => process.stdout.write(text);
  onStdErr = (text) => process.stderr.write(text);

  onTestEnd(test, { status, duration, errors }) {
    const file = test.titlePath()[2].replace(".test.mjs", "");
    if (status === "skipped") {
      this.#skipped += 1;
      console.log(`skip ${file}: ${test.title} (${test.annotations[0].description})`);
      return;
    }
    this.#msByFile.set(file, (this.#msByFile.get(file) ?? 0) + duration);
    if (status === "passed") this.#passed += 1;
    else this.#failed += 1;
    console.log(`${status === "passed" ? "ok  " : "FAIL"} ${file}: ${test.title} (${seconds(duration)})`);
    errors.forEach(printError);
  }

  // This is an error outside any test, such as a file that can't be loaded.
  onError(error) {
    this.#failed += 1;
    printError(error);
  }

  onEnd() {
    for (const [file, ms] of this.#msByFile) console.log(`${seconds(ms).padStart(9)}  ${file}`);
    console.log(`${this.#passed} passed, ${this.#failed} failed${this.#skipped ? `, ${this.#skipped} skipped` : ""}`);
  }
}
