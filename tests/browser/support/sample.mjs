// Chooses the tasks, tracks and demos to test. Each has the same chance, and a commit always gets the same choice.
// NETSPLIT_SAMPLE overrides it: `all`, or names such as `03-gossip,01-messages/echo,demos/paxos`.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readdirSync } from "node:fs";
import { basename } from "node:path";

const course = new URL("../../../tracks/", import.meta.url);
// The runner's processes inherit the variable, so they agree on the sample even if someone commits during the run.
const commit = (process.env.NETSPLIT_SAMPLE_COMMIT ??= spawnSync("git", ["rev-parse", "HEAD"], { cwd: course, encoding: "utf8" }).stdout);
const names = (process.env.NETSPLIT_SAMPLE ?? "").split(/\/?(?:,|$)/).filter(Boolean);

const demoFiles = readdirSync(new URL("demos/", course), { recursive: true }).filter((name) => name.endsWith(".toml"));
export const demos = demoFiles.map((name) => basename(name, ".toml")).sort();

for (const name of names.filter((name) => name !== "all")) {
  assert.ok(existsSync(new URL(name, course)) || demos.includes(name.replace("demos/", "")), `NETSPLIT_SAMPLE: there is no ${name}`);
}

export const isQuick = process.env.NETSPLIT_TIER === "quick";

export const rank = (item) => createHash("sha256").update(JSON.stringify([commit, item])).digest().readUInt32BE();

export const shuffled = (items) => items.toSorted((a, b) => rank(a) - rank(b));

// `folder` is the part of the items' names that the items leave out.
export function sample(items, size, folder = "") {
  if (names.length === 0) return shuffled(items).slice(0, isQuick ? 1 : size).sort();
  return items.filter((item) => names.some((name) => name === "all" || `${folder}${item}/`.startsWith(`${name}/`)));
}
