// Temporary folders that are removed when the tests end.

import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

const folders = [];
process.on("exit", () => folders.forEach((folder) => rmSync(folder, { recursive: true })));

// `files` maps paths inside the folder to their content.
export function temporaryFolder(files = {}) {
  const folder = mkdtempSync(join(tmpdir(), "netsplit-"));
  folders.push(folder);
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}

// Replaces the placeholders that `netsplit new` has written.
export function fillIn(folder) {
  const paths = readdirSync(folder, { recursive: true }).filter((name) => /\.(toml|md|py)$/.test(name)).map((name) => join(folder, name));
  for (const path of paths) writeFileSync(path, readFileSync(path, "utf8").replaceAll("WRITE ME", "Zebra"));
}
