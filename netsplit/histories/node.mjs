// Checks histories in WebAssembly. `node node.mjs <histories.wasm>` reads one request per line from standard input,
// as `{"path": file, "request": JSON}`, and prints one response per line in the same order.

import { readFile } from "node:fs/promises";
import { text } from "node:stream/consumers";

const clock = { now: () => performance.now() };
const { instance } = await WebAssembly.instantiate(await readFile(process.argv[2]), { clock });
const { memory, reserve, buffer, respond } = instance.exports;

async function handle({ path, request }) {
  const requestBytes = Buffer.from(request);
  const file = await readFile(path);
  const address = reserve(requestBytes.length + file.length);
  new Uint8Array(memory.buffer, address).set(requestBytes);
  new Uint8Array(memory.buffer, address + requestBytes.length).set(file);
  const length = respond(requestBytes.length);
  // Growing the memory detaches earlier views of it, so this needs a new view.
  return Buffer.from(new Uint8Array(memory.buffer, buffer(), length)).toString();
}

const responses = [];
for (const line of (await text(process.stdin)).split("\n").filter((line) => line !== "")) {
  responses.push(await handle(JSON.parse(line)));
}
console.log(responses.join("\n"));
