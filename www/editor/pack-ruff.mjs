// Writes Ruff's WebAssembly into the site as gzip, which ruff.js unpacks. Under a name that ends in .wasm, the site
// would hold it three times, and each build would run its 11 MB through Brotli's slowest level.

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { gzipSync } from "node:zlib";

const wasm = createRequire(import.meta.url).resolve("@astral-sh/ruff-wasm-web/ruff_wasm_bg.wasm");
const folder = join(process.env.TRUNK_STAGING_DIR, "generated");

mkdirSync(folder, { recursive: true });
writeFileSync(join(folder, "ruff.bin"), gzipSync(readFileSync(wasm)));
