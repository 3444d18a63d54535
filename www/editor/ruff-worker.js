// Runs Ruff in a worker. The first message is its compiled WebAssembly, and the others are requests from ruff.js.

import start, { PositionEncoding, Workspace } from "@astral-sh/ruff-wasm-web";
import { SETTINGS } from "./ruff-settings.js";

let workspace;

self.addEventListener("message", async ({ data: { module, id, method, text } }) => {
  workspace ??= start({ module_or_path: module }).then(() => new Workspace(SETTINGS, PositionEncoding.Utf16));
  try {
    const ruff = await workspace;
    self.postMessage({ id, result: method ? ruff[method](text) : null });
  } catch (error) {
    self.postMessage({ id, error: String(error) });
  }
});
