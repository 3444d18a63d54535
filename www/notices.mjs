// Writes the licence notices of everything that the site and the program `netsplit` contain into the site that Trunk builds.
// The list comes from the lock files, and `licences/texts.mjs` finds the texts. The build fails if a package has none.
//
// The result is kept until one of its inputs changes, so that a rebuild of `./dev serve` only copies it.

import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { copyFileSync, existsSync, mkdirSync, readdirSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { read, readKept, textsOf } from "./licences/texts.mjs";

const SHIPPED_CRATES = ["netsplit", "netsplit-app", "netsplit-worker"];
const BUILD_PACKAGES = ["node_modules/@resvg/resvg-wasm"];
const FONT_LICENCE = "www/fonts/OFL.txt";
const KEPT_FILES = readdirSync("www/licences").filter((name) => /\.(txt|mjs)$/.test(name)).map((name) => join("www/licences", name));
const INPUTS = ["Cargo.lock", "package-lock.json", "LICENSE-MIT", "LICENSE-APACHE", FONT_LICENCE, "www/notices.mjs", ...KEPT_FILES];
const RULE = `\n\n${"=".repeat(80)}\n\n`;
const INTRODUCTION = `Licence notices

Netsplit's site and its program contain parts of the works below. No single build contains all of them.
Each section names some works with their licences, and then gives a notice that comes with them.
The source of each package is on crates.io or npmjs.com, under its name and version.
Ruff's module comes ready-built from npm. It has the notices of that package, which doesn't list the crates inside it.`;

/** Returns a pattern for the exact words of a part of one of our licences, with any line breaks. */
function termsIn(path, part) {
  const [terms] = read(path).match(part);
  return new RegExp(terms.match(/\w+/g).join("\\W+"), "g");
}

const MIT_TERMS = termsIn("LICENSE-MIT", /Permission is.*/s);
const APACHE_TERMS = termsIn("LICENSE-APACHE", /TERMS AND CONDITIONS.*END OF TERMS AND CONDITIONS/s);

// Hundreds of copies would make every single file 400 kB larger.
const withoutCommonTerms = (text) =>
  text.replace(MIT_TERMS, "[The terms of the MIT License, as in the first section]").replace(APACHE_TERMS, "[The terms of the Apache License, as in the second section]");

/** Returns the crates that are linked on any system. Macros and the tools of builds and tests are left out. */
function crates() {
  const json = execFileSync("cargo", ["metadata", "--format-version=1", "--locked", "--all-features"], { maxBuffer: 1 << 28 });
  const { packages, resolve } = JSON.parse(json);
  const byId = new Map(packages.map((crate) => [crate.id, crate]));
  const isMacro = (id) => byId.get(id).targets.some(({ kind }) => kind.includes("proc-macro"));
  const linked = new Set(SHIPPED_CRATES.map((name) => packages.find((crate) => crate.name === name).id));
  for (const id of linked) {
    for (const { pkg, dep_kinds } of resolve.nodes.find((node) => node.id === id).deps) {
      if (dep_kinds.some(({ kind }) => kind === null) && !isMacro(pkg)) linked.add(pkg);
    }
  }
  const shipped = packages.filter(({ id, source }) => source && linked.has(id));
  return shipped.map(({ name, version, license, manifest_path }) => ({ name, title: `${name} ${version} (${license})`, folder: dirname(manifest_path) }));
}

function npmPackages() {
  const locked = Object.entries(JSON.parse(read("package-lock.json")).packages);
  const shipped = locked.filter(([folder, { dev }]) => folder && !dev && !BUILD_PACKAGES.includes(folder));
  return shipped.map(([folder, { version, license }]) => {
    const name = folder.split("node_modules/").at(-1);
    return { name, title: `${name} ${version} (${license})`, folder };
  });
}

/** Works with the same text share one section. */
function notices() {
  const unlocked = [
    { title: "Netsplit (MIT OR Apache-2.0)", texts: ["LICENSE-MIT", "LICENSE-APACHE"].map(read) },
    { title: "Rust's standard library ((MIT OR Apache-2.0) AND Unicode-3.0), by the Rust Project Developers", texts: [read("LICENSE-APACHE"), readKept("unicode.txt")] },
    { title: "The fonts IBM Plex Sans and IBM Plex Mono (OFL-1.1)", texts: [read(FONT_LICENCE)] },
  ];
  const locked = textsOf([...crates(), ...npmPackages()]).map(({ title, texts }) => ({ title, texts: texts.map(withoutCommonTerms) }));
  const sections = new Map();
  for (const { title, texts } of [...unlocked, ...locked]) {
    for (const text of texts) {
      const key = text.replaceAll(/\s/g, "");
      if (!sections.has(key)) sections.set(key, { titles: new Set(), text });
      sections.get(key).titles.add(title);
    }
  }
  return [INTRODUCTION, ...[...sections.values()].map(({ titles, text }) => `${[...titles].join("\n")}\n\n${text}`)].join(RULE);
}

const kept = `node_modules/.cache/notices-${createHash("sha256").update(INPUTS.map(read).join()).digest("hex").slice(0, 16)}`;
if (!existsSync(kept)) {
  mkdirSync(dirname(kept), { recursive: true });
  // The byte order mark tells a browser the encoding, which most hosts don't.
  writeFileSync(`${kept}.new`, `\uFEFF${notices()}\n`);
  renameSync(`${kept}.new`, kept);
}
copyFileSync(kept, join(process.env.TRUNK_STAGING_DIR, "notices.txt"));
