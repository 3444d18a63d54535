// Runs random scenarios as WebAssembly. `node node.mjs <scenes.wasm> <from> <to>` prints the digest of each seed's
// run on one line, in the same format as the native test.

import { readFile } from "node:fs/promises";

const [file, from, to] = process.argv.slice(2);
const { instance } = await WebAssembly.instantiate(await readFile(file), {});

function digestHalf(seed, index) {
  return BigInt.asUintN(64, instance.exports.digest_half(seed, index)).toString(16).padStart(16, "0");
}

const lines = [];
for (let seed = Number(from); seed < Number(to); seed += 1) {
  lines.push(digestHalf(seed, 0) + digestHalf(seed, 1));
}
console.log(lines.join("\n"));
