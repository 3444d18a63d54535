// Gives the simulator's worker a runtime for WASI modules: the browser's own if it can suspend a module, and else an interpreter.
// Both give the same run, so they can even share a cluster. bundle.mjs adds this file to the worker's script as `netsplitModules`.

import { InterpretedFile, initSync, meter } from "runtime-glue";
import { CompiledGuest } from "./compiled.js";

const CAN_SUSPEND = "Suspending" in WebAssembly;
// A module can't loop for ever, so the page needn't give up on a long run. The worker reports after this many system calls.
const CALLS_PER_REPORT = 5_000;

let calls = 0;
let request;

class LoadedModule {
  #bytes;
  #interpreted;

  constructor(bytes) {
    const metered = meter(bytes);
    [this.#bytes, this.functions, this.pages, this.fuel] = [bytes, metered.functions, metered.pages, metered.fuel];
    try {
      if (CAN_SUSPEND) this.compiled = new WebAssembly.Module(metered.bytes);
      else this.#interpreted = new InterpretedFile(bytes);
    } finally {
      metered.free();
    }
  }

  instantiate(pagesMax) {
    try {
      if (this.compiled) return new CompiledGuest(this, pagesMax);
    } catch {
      // The interpreter keeps all its guests in one memory, so it still has room.
    }
    this.#interpreted ??= new InterpretedFile(this.#bytes);
    return this.#interpreted.instantiate(pagesMax);
  }
}

// ---- the imports of sim-wasm/worker/src/modules.rs ----

export const currentRequest = () => request;

/**
 * Throws a sentence that begins with "it".
 * @param {Uint8Array} bytes
 */
export function load(bytes) {
  try {
    return new LoadedModule(bytes);
  } catch (error) {
    throw typeof error === "string" ? error : `it can't be loaded in this browser (${error}).`;
  }
}

export function resumeGuest(guest, result) {
  calls = (calls + 1) % CALLS_PER_REPORT;
  if (calls === 0) postMessage("working");
  return guest.resume(result);
}

/** @param {WebAssembly.Imports} imports Those of the simulator. */
export function withSuspension(imports) {
  for (const functions of CAN_SUSPEND ? Object.values(imports) : []) {
    const name = Object.keys(functions).find((key) => key.includes("resumeGuest"));
    if (name) functions[name] = new WebAssembly.Suspending(functions[name]);
  }
  return imports;
}

// ---- the requests of playground-ui/src/supervisor ----

/**
 * Handles a request that needs modules.
 * @param {WebAssembly.Exports} simulator
 * @param {[Uint8Array, WebAssembly.Module?, ...[string, Uint8Array | string][]]} message The request, and what the worker lacks for it.
 */
export async function handleRequest({ handleCurrentRequest }, [bytes, module, ...files]) {
  if (module) initSync({ module });
  for (const [text, content] of files) wasm_bindgen.registerModule(text, content);
  request = bytes;
  await (CAN_SUSPEND ? WebAssembly.promising(handleCurrentRequest) : handleCurrentRequest)();
}
