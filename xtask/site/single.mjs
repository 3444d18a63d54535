// The command `./dev single`. It checks its arguments first, because the build can take minutes.

import { execFileSync } from "node:child_process";
import { existsSync, readdirSync, writeFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { singleFile } from "./single-file.mjs";

const USAGE = `./dev single <demo|task|track> [--out FILE] [--from FOLDER]

Writes Netsplit as one HTML file that needs no server and no network. The file opens at the given page.

  ./dev single 01-messages/echo
  ./dev single 'raft-election?view=present&step=2'

  --out FILE       the file to write (default: netsplit-NAME.html)
  --from FOLDER    use a site that is already built, such as dist`;

const OPTIONS = { out: { type: "string" }, from: { type: "string" }, help: { type: "boolean", short: "h" } };

const root = fileURLToPath(new URL("../../", import.meta.url));

// Returns the paths of all demos, tracks and tasks, as they appear after "#/".
function pages() {
  const files = readdirSync(join(root, "tracks"), { recursive: true }).sort();
  return files.flatMap((file) => {
    if (/^demos\/.+\.toml$/.test(file)) return `demo/${basename(file, ".toml")}`;
    return /\/(task|track)\.toml$/.test(file) ? dirname(file) : [];
  });
}

// A demo wins over a task of the same name, because the task can also be named with its track.
function findPage(name) {
  const all = pages();
  const wanted = name.replace(/^tracks\/|\/$|\.toml$/g, "").replace(/^demos\/(.+\/)?/, "demo/");
  const tasks = all.filter((page) => basename(page) === wanted);
  const found = [wanted, `demo/${wanted}`].find((page) => all.includes(page)) ?? (tasks.length === 1 && tasks[0]);
  if (found) return found;
  const similar = all.filter((page) => page.includes(basename(wanted)));
  const choices = similar.length ? similar : all.filter((page) => ["demo", "."].includes(dirname(page)));
  const problem = tasks.length ? "several tasks are" : "no demo, task or track is";
  throw new Error(`${problem} named ${name}. Try one of these:\n  ${choices.join("\n  ")}`);
}

function buildSite() {
  execFileSync(join(root, "dev"), ["build"], { stdio: "inherit" });
  return join(root, "dist");
}

function main() {
  const { values, positionals } = parseArgs({ options: OPTIONS, allowPositionals: true });
  if (values.help) return console.log(USAGE);
  if (positionals.length !== 1) throw new Error(`name one demo, task or track\n\n${USAGE}`);
  const [name, query = ""] = positionals[0].split(/(?=\?)/);
  const page = findPage(name);
  const file = resolve(values.out ?? `netsplit-${basename(page)}.html`);
  if (!existsSync(dirname(file))) throw new Error(`there is no folder ${dirname(file)}`);
  const site = values.from ?? buildSite();
  if (!existsSync(join(site, "files.json"))) throw new Error(`there is no built site in ${site}: run ./dev build`);
  const html = singleFile(site, `#/${page}${query}`);
  writeFileSync(file, html);
  console.log(`wrote ${file} (${(html.length / 1e6).toFixed(1)} MB), which opens at ${page}`);
}

try {
  main();
} catch (error) {
  console.error(`dev: ${error.message}`);
  process.exitCode = 1;
}
