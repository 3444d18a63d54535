// Runs a WASI module in the browser's own runtime. Each system call suspends the guest, and lets the simulator continue.
// This needs JavaScript Promise Integration (JSPI).

// The ends of a guest, as in sim-wasm/worker/src/guest_ends.rs.
const [EXIT, TRAP, STACK_OVERFLOW, OUT_OF_MEMORY, ENDLESS_LOOP] = [-1, -2, -3, -4, -5];

const PAGE_BYTES = 65_536;
// Chromium has addresses for about 120 memories in all workers of a site, and frees one only when its worker collects garbage.
// So a worker creates only this many, and uses them again.
const MEMORIES_MAX = 32;
// A memory never shrinks, so a larger one is left to the garbage collector.
const KEPT_BYTES_MAX = 32 * 1024 * 1024;

const freeMemories = [];
let memoriesInUse = 0;

function takeMemory(pages) {
  if (memoriesInUse === MEMORIES_MAX) throw new RangeError("all memories are in use");
  const memory = freeMemories.pop() ?? new WebAssembly.Memory({ initial: 0 });
  new Uint8Array(memory.buffer).fill(0);
  memory.grow(Math.max(0, pages - memory.buffer.byteLength / PAGE_BYTES));
  memoriesInUse += 1;
  return memory;
}

function returnMemory(memory) {
  memoriesInUse -= 1;
  if (memory.buffer.byteLength <= KEPT_BYTES_MAX) freeMemories.push(memory);
}

// It has the methods that `ScriptGuest` in sim-wasm/worker/src/modules.rs imports.
export class CompiledGuest {
  #memory;
  #bytes = new Uint8Array();
  #exports;
  #fuel;
  #arguments = [];
  // The guest waits for the first of these promises, and the simulator for the second.
  #result;
  #nextCall;

  /**
   * Throws if the browser has no room for the guest, or if the module can't start.
   * @param {{compiled: WebAssembly.Module, functions: string[], pages: number, fuel: number}} module
   * @param {number} pagesMax
   */
  constructor({ compiled, functions, pages, fuel }, pagesMax) {
    const suspending = (name, index) => [name, new WebAssembly.Suspending((...values) => this.#call(index, values))];
    [this.#memory, this.#fuel] = [takeMemory(pages), fuel];
    const imports = { wasi_snapshot_preview1: Object.fromEntries(functions.map(suspending)), netsplit: { memory: this.#memory } };
    try {
      this.#exports = new WebAssembly.Instance(compiled, imports).exports;
    } catch (error) {
      this.free();
      throw error;
    }
    this.#exports.netsplit_pages_max.value = pagesMax;
  }

  #call(index, values) {
    this.#arguments = values;
    this.#result = Promise.withResolvers();
    this.#nextCall.resolve(index);
    return this.#result.promise;
  }

  #endOf(error) {
    if (this.#exports.netsplit_fuel.value < 0) return ENDLESS_LOOP;
    if (this.#exports.netsplit_pages_max.value < 0) return OUT_OF_MEMORY;
    return error instanceof WebAssembly.RuntimeError ? TRAP : STACK_OVERFLOW;
  }

  async #run() {
    const end = await WebAssembly.promising(this.#exports._start)().then(() => EXIT, (error) => this.#endOf(error));
    this.#nextCall.resolve(end);
  }

  resume(result) {
    this.#nextCall = Promise.withResolvers();
    if (this.#result) this.#result.resolve(result);
    else this.#run();
    return this.#nextCall.promise;
  }

  copyArguments(target) {
    this.#arguments.forEach((value, index) => (target[index] = BigInt(value)));
  }

  refuel() {
    this.#exports.netsplit_fuel.value = this.#fuel;
  }

  // A view becomes empty when its memory grows.
  #reaches(end) {
    if (this.#bytes.length === 0) this.#bytes = new Uint8Array(this.#memory.buffer);
    return end <= this.#bytes.length;
  }

  read(at, buffer) {
    if (!this.#reaches(at + buffer.length)) return false;
    buffer.set(this.#bytes.subarray(at, at + buffer.length));
    return true;
  }

  write(at, bytes) {
    if (!this.#reaches(at + bytes.length)) return false;
    this.#bytes.set(bytes, at);
    return true;
  }

  // Chromium never collects a suspended stack, so an exception unwinds it. A checked module can't catch exceptions.
  free() {
    this.#result?.reject();
    returnMemory(this.#memory);
  }
}
