// Tests that each way to publish Netsplit carries the licence notices. tests/archive.sh tests the archive.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { textsOf } from "../../../www/licences/texts.mjs";
import { temporaryFolder } from "../support/folders.mjs";
import { expect, test } from "../support/harness.mjs";
import { dist, root } from "../support/paths.mjs";
import { netsplit } from "../support/program.mjs";

const EXPECTED = [/^monty \d/m, /^ed25519-dalek \d/m, /^wasmtime \d/m, /^@codemirror\/view \d/m, /Copyright .* Marijn Haverbeke/, /SIL OPEN FONT LICENSE/, /Grant of Patent License/];

test("the site, a single file and a demo's folder carry the notices of what they contain", () => {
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

test("the notices have the texts that packages lack, or keep in their sources", () => {
  const sections = readFileSync(join(dist, "notices.txt"), "utf8").split(/^={80}$/m);
  const notices = [
    [/^monty \d/m, "Copyright (c) Pydantic Services Inc."],
    [/^monty \d/m, "PYTHON SOFTWARE FOUNDATION LICENSE VERSION 2"],
    [/^monty \d/m, "Copyright (c) 2021 Taneli Hukkinen"],
    [/^ruff_python_parser \d/m, "Copyright (c) 2022 Charles Marsh"],
    [/^color_quant \d/m, "Copyright (c) 1994 Anthony Dekker"],
    [/IBM Plex Sans/, "Copyright 2019 IBM Corp."],
  ];
  expect(notices.filter(([work, notice]) => !sections.some((section) => work.test(section) && section.includes(notice)))).toEqual([]);
});

test("the build names each package that has no licence text", () => {
  const packageOf = (name, files) => ({ name, title: `${name} 1.0`, folder: temporaryFolder(files) });
  const terms = readFileSync(join(root, "LICENSE-MIT"), "utf8").trim();
  const whole = packageOf("whole", { LICENSE: terms });
  const bare = packageOf("bare", { "README.md": "MIT" });
  const linked = packageOf("linked", { "LICENSE-MIT": "../LICENSE-MIT" });
  expect(textsOf([whole])).toEqual([{ title: "whole 1.0", texts: [terms] }]);
  expect(() => textsOf([whole, bare, linked])).toThrow("no licence text:\n  bare 1.0\n  linked 1.0\n");
});
