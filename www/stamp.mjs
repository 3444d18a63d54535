// Computes the build ID, a hash of all served files, and writes it into index.html and the worker's glue script. A page
// that stays open across a release can then detect that its worker is from another build. Trunk runs this script after
// staging, before it replaces dist/.

import { createHash } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const staging = process.env.TRUNK_STAGING_DIR;
if (!staging) throw new Error("www/stamp.mjs is run by Trunk, see Trunk.toml");

const files = readdirSync(staging, { recursive: true, withFileTypes: true })
  .filter((entry) => entry.isFile())
  .map((entry) => join(entry.parentPath, entry.name))
  .sort();

function buildId() {
  const hash = createHash("sha256");
  for (const file of files) {
    const bytes = readFileSync(file);
    hash.update(`${file.slice(staging.length)}\n${bytes.length}\n`).update(bytes);
  }
  return hash.digest("hex").slice(0, 12);
}

function rewrite(name, change) {
  const file = join(staging, name);
  writeFileSync(file, change(readFileSync(file, "utf8")));
}

const id = buildId();
rewrite("index.html", (html) => html.replaceAll("{build}", id));
rewrite("netsplit-worker.js", (glue) => `self.netsplitBuild = "${id}";\n${glue}`);
