// Times the kernels as WebAssembly. `node time.mjs <kernels.wasm> <deliveries> <rounds> <pending> ...` prints one line
// of JSON, with the nanoseconds per delivery of the fastest round for each `pending`. The two kernels alternate, so
// that other load on the machine slows both equally.

import { readFile } from "node:fs/promises";

const [file, deliveries, rounds, ...pendingCounts] = process.argv.slice(2);
const { instance } = await WebAssembly.instantiate(await readFile(file), {});
const { engine, bare_heap } = instance.exports;

function nsPerDelivery(kernel, pending) {
  const start = process.hrtime.bigint();
  const delivered = kernel(Number(pending), Number(deliveries));
  return Number(process.hrtime.bigint() - start) / delivered;
}

const rows = pendingCounts.map((pending) => {
  const row = { pending: Number(pending), engine: Infinity, bare_heap: Infinity };
  for (let round = 0; round < Number(rounds); round += 1) {
    row.engine = Math.min(row.engine, nsPerDelivery(engine, pending));
    row.bare_heap = Math.min(row.bare_heap, nsPerDelivery(bare_heap, pending));
  }
  return row;
});
console.log(JSON.stringify(rows));
