// Tests that live sessions are the same natively and in Chromium. The native runner plays 100 random sessions in slices
// and replays each in one go. The workers get the same requests, and must send the same responses to the byte.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "../support/harness.mjs";
import { executable, root } from "../support/paths.mjs";

const COUNT = 100;

function nativeSessions() {
  const options = { encoding: "utf8", cwd: root, maxBuffer: 2 ** 28 };
  const output = execFileSync(executable("NETSPLIT_DIGESTS"), ["--live", "--count", String(COUNT)], options);
  return output.split("\n").filter((line) => line.startsWith("{")).map((line) => JSON.parse(line));
}

// Runs in the page. Returns a function that starts a worker, which takes and returns hexadecimal messages.
async function loadWorker(name) {
  const glue = await (await fetch(`${name}.js`)).text();
  const module = await WebAssembly.compile(await (await fetch(`${name}_bg.wasm`)).arrayBuffer());
  const boot = `onmessage = ({ data }) =>
    data instanceof Uint8Array ? wasm_bindgen.handleRequest(data) : wasm_bindgen.initSync({ module: data });`;
  const url = URL.createObjectURL(new Blob([glue, boot], { type: "text/javascript" }));
  return async () => {
    const worker = new Worker(url);
    const call = (message) =>
      new Promise((resolve, reject) => {
        worker.onmessage = ({ data }) => resolve(Array.from(data, (byte) => byte.toString(16).padStart(2, "0")).join(""));
        worker.onerror = (event) => reject(new Error(event.message));
        worker.postMessage(message);
      });
    await call(module);
    return {
      send: (hex) => call(Uint8Array.from(hex.match(/../g), (pair) => parseInt(pair, 16))),
      stop: () => worker.terminate(),
    };
  };
}

// Runs in the page. Returns the indices of the exchanges with another response. A null exchange replaces the worker.
async function differences(start, exchanges) {
  const different = [];
  let worker = await start();
  for (const [index, exchange] of exchanges.entries()) {
    if (exchange === null) {
      worker.stop();
      worker = await start();
    } else if ((await worker.send(exchange[0])) !== exchange[1]) {
      different.push(index);
    }
  }
  worker.stop();
  return different;
}

test("random live sessions replay in the workers as they do natively", async ({ page, open }) => {
  const sessions = nativeSessions();
  assert.equal(sessions.length, COUNT);
  await open();
  const small = await page.evaluateHandle(loadWorker, "netsplit-live-worker");
  const full = await page.evaluateHandle(loadWorker, "netsplit-worker");
  for (const { seed, python, exchanges } of sessions) {
    assert.deepEqual(await (python ? full : small).evaluate(differences, exchanges), [], `session ${seed}`);
  }
});
