// Tests that each way to publish Netsplit carries the licence notices. tests/archive.sh tests the archive.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryFolder } from "../support/folders.mjs";
import { expect, test } from "../support/harness.mjs";
import { dist } from "../support/paths.mjs";
import { netsplit } from "../support/program.mjs";

const EXPECTED = [/^monty \d/m, /^ed25519-dalek \d/m, /^wasmtime \d/m, /^@codemirror\/view \d/m, /Copyright .* Marijn Haverbeke/, /SIL OPEN FONT LICENSE/, /Grant of Patent License/];

test.always("the site, a single file and a demo's folder carry the notices of what they contain", () => {
  const folder = temporaryFolder();
  for (const line of ["single gossip --out one.html", "new demos/mine", "site player --demo tracks/demos/mine.toml"]) {
    expect(netsplit(folder, ...line.split(" ")), line).toMatchObject({ status: 0 });
  }
  for (const path of [join(dist, "notices.txt"), join(folder, "one.html"), join(folder, "player/notices.txt")]) {
    const text = readFileSync(path, "utf8");
    expect(EXPECTED.filter((pattern) => !pattern.test(text)), path).toEqual([]);
    expect(/^(expect-test|playwright-core) \d/m.test(text), "the tools of tests aren't shipped").toBe(false);
  }
});
