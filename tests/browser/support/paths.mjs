// Where the tests find the repository, the built site and the native programs.

import assert from "node:assert/strict";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";

export const root = fileURLToPath(new URL("../../../", import.meta.url));

export const dist = resolve(process.env.NETSPLIT_DIST || `${root}dist`);

// `variable` is NETSPLIT_BIN, NETSPLIT_DIGESTS or the folder NETSPLIT_GUESTS. The tests never build a program themselves.
export function executable(variable) {
  assert.ok(process.env[variable], `${variable} is not set: start the tests with ./dev browser`);
  return resolve(root, process.env[variable]);
}
