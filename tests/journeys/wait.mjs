// Waits for conditions. The time limit only ends a journey that is stuck, so it leaves room for a very busy machine.

import { setTimeout } from "node:timers/promises";

const WAIT_MS_MAX = Number(process.env.WAIT_MS_MAX ?? 180_000);
const POLL_MS = 50;

// Calls `read` until its result is truthy, and returns that result.
export async function until(description, read) {
  const deadline = performance.now() + WAIT_MS_MAX;
  while (performance.now() < deadline) {
    const result = await read();
    if (result) return result;
    await setTimeout(POLL_MS);
  }
  throw new Error(`waited ${WAIT_MS_MAX / 1000} s for ${description}`);
}

// Rejects if a browser or its driver stops responding. A wait that fails ends earlier, and says more.
export function unlessStuck(promise) {
  const limit = setTimeout(4 * WAIT_MS_MAX, undefined, { ref: false });
  return Promise.race([promise, limit.then(() => Promise.reject(new Error("the browser doesn't respond")))]);
}
