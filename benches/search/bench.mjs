// Compares the search with Stateright on four of its examples, in generated states per second of CPU time.
// `node bench.mjs` builds what it needs and prints a table. Every search runs in a new process, breadth first, in one
// thread and without reductions, and all of them must report the same counts.
//
// Only Stateright's own examples in our search are compared with it. Our models pack their states and cache their
// handlers, so their rates have no ratio. `--rounds=N` replaces the best of three.
// One difference remains: our search stops evaluating a `Sometimes` property after its first example.

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

const SCRIPT = fileURLToPath(import.meta.url);
const ROOT = resolve(SCRIPT, "../../..");
const TARGET = resolve(process.env.CARGO_TARGET_DIR ?? join(ROOT, "target"));
const PEER = "netsplit-peer-stateright";
const PEER_TARGET = join(TARGET, "peers-stateright");
const NATIVE = join(PEER_TARGET, "release", PEER);
const WASM = join(TARGET, "wasm32-unknown-unknown/worker/searches.wasm");

// The order is that of `search_benchmark` in src/lib.rs.
const MODELS = [
  { name: "two-phase commit, 7 managers", example: ["2pc", "7"] },
  { name: "Paxos, 3 clients", example: ["paxos", "3"] },
  { name: "single-copy register, 4 clients", example: ["single-copy", "4"] },
  { name: "ABD, 3 servers, ordered links", example: ["abd-ordered", "3"] },
];

// The first column is the baseline. `goal` is the ratio to it that a column should reach.
const COLUMNS = [
  { name: "Stateright", command: (index) => [NATIVE, "stateright", ...MODELS[index].example] },
  { name: "their model, our search", goal: 1, command: (index) => [NATIVE, "adapted", ...MODELS[index].example] },
  { name: "our model, native", command: (index) => [NATIVE, "ours", `${index}`] },
  { name: "our model, WebAssembly", command: (index) => [process.execPath, SCRIPT, `--wasm=${index}`] },
];

function cargo(...words) {
  // These variables would replace the WebAssembly flags in .cargo/config.toml.
  const env = { ...process.env, RUSTFLAGS: undefined, CARGO_ENCODED_RUSTFLAGS: undefined };
  execFileSync("cargo", words, { cwd: ROOT, env, stdio: "inherit" });
}

function build() {
  const peer = ["--manifest-path", "benches/peers/Cargo.toml", "-p", PEER, "--target-dir", PEER_TARGET];
  cargo("build", "--quiet", "--locked", "--release", ...peer);
  const library = ["-p", "netsplit-searches", "--lib", "--crate-type", "cdylib", "--target-dir", TARGET];
  cargo("rustc", "--quiet", "--profile", "worker", "--target", "wasm32-unknown-unknown", ...library);
}

// The time includes compiling the module, also in Node's background threads.
async function searchInWasm(index) {
  const start = process.cpuUsage();
  const { instance } = await WebAssembly.instantiate(readFileSync(WASM), {});
  const packed = instance.exports.search_benchmark(index);
  const { user, system } = process.cpuUsage(start);
  const field = (shift, bits) => Number(BigInt.asUintN(bits, packed >> shift));
  return { unique: field(36n, 28), generated: field(8n, 28), depth: field(0n, 8), seconds: (user + system) / 1e6 };
}

function runSearch([program, ...words]) {
  return JSON.parse(execFileSync(program, words, { encoding: "utf8" }));
}

function describeCounts({ unique, generated, depth }) {
  return `${unique} unique states, ${generated} generated states and depth ${depth}`;
}

// Returns the best rate of each column. The columns alternate, so that other load on the machine slows all equally.
function measure(index, columns, rounds) {
  const rates = columns.map(() => 0);
  for (let round = 0; round < rounds; round += 1) {
    const results = columns.map((column) => runSearch(column.command(index)));
    for (const [column, result] of results.entries()) {
      const [found, expected] = [describeCounts(result), describeCounts(results[0])];
      if (found !== expected) {
        throw new Error(`${MODELS[index].name}: "${columns[column].name}" has ${found} (expected ${expected}).`);
      }
      rates[column] = Math.max(rates[column], result.generated / result.seconds);
    }
  }
  return rates;
}

function formatRate(rate, baseline) {
  const millions = `${(rate / 1e6).toPrecision(3)} M`;
  return baseline === undefined ? millions : `${millions} (${(rate / baseline).toFixed(1)} x)`;
}

function printRow(cells) {
  console.log(`| ${cells.join(" | ")} |`);
}

function compare(columns, rounds) {
  console.log(`Generated states per second of CPU time, best of ${rounds}:\n`);
  printRow(["model", ...columns.map((column) => column.name)]);
  printRow(["---", ...columns.map(() => "---")]);
  for (const [index, model] of MODELS.entries()) {
    const rates = measure(index, columns, rounds);
    printRow([model.name, ...rates.map((rate, column) => formatRate(rate, columns[column].goal ? rates[0] : undefined))]);
    for (const column of columns.filter(({ goal = 0 }, position) => rates[position] < goal * rates[0])) {
      console.error(`${model.name}: "${column.name}" misses its goal of ${column.goal} x Stateright's rate.`);
      process.exitCode = 1;
    }
  }
}

// Version 0.2 needed `--same-model`, so that flag is still accepted.
const { values } = parseArgs({
  options: { "same-model": { type: "boolean" }, rounds: { type: "string", default: "3" }, wasm: { type: "string" } },
});
if (values.wasm !== undefined) {
  console.log(JSON.stringify(await searchInWasm(Number(values.wasm))));
} else if (/^[1-9]\d*$/.test(values.rounds)) {
  build();
  compare(COLUMNS, Number(values.rounds));
} else {
  console.error(`--rounds needs a whole number of at least 1, but got "${values.rounds}".`);
  process.exitCode = 2;
}
