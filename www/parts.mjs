// `node parts.mjs GLUE SITE` joins the app's glue script and the splitter's loader into one script, and writes the
// app and its lazy parts into SITE. A part fits only its own build, so its name contains a hash.
//
// The splitter writes a chunk for each set of parts that share code, and there are about a hundred. Each part carries its
// chunks as custom sections, so that it is one file and one request.

import { createHash } from "node:crypto";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { buildSync } from "esbuild";

const HEADER_BYTES = 8;
const CUSTOM_SECTION = 0;
const EMPTY_MODULE = Buffer.from("\0asm\x01\0\0\0");
const PART_FETCH = /fetch\(new URL\("\.\/(\w+)\.wasm", import\.meta\.url\)\)/g;
const PART_LOADER = /(__wasm_split_load_(\w+) = )wrapAsyncCb/g;
const PART_PREFIX = "split_";
const STREAMING = "WebAssembly.instantiateStreaming(src, imports)";
const BUFFERED = "WebAssembly.instantiate(await src, imports)";

const [glue, site] = process.argv.slice(2);
// Other steps recognise all files of the player by the start of their paths.
const folder = basename(glue) === "netsplit-player.js" ? "netsplit-player-parts" : "parts";

/** Returns where a section ends. Its size follows its type, with seven bits per byte. */
function sectionEnd(module, start) {
  let [size, position] = [0, start];
  do {
    size += (module[position + 1] & 127) * 128 ** (position - start);
    position += 1;
  } while (module[position] > 127);
  return position + 1 + size;
}

function withoutNames(module) {
  const kept = [module.subarray(0, HEADER_BYTES)];
  for (let start = HEADER_BYTES; start < module.length; start = sectionEnd(module, start)) {
    if (module[start] !== CUSTOM_SECTION) kept.push(module.subarray(start, sectionEnd(module, start)));
  }
  return Buffer.concat(kept);
}

/** Encodes a size as `sectionEnd` reads it. */
function encodeSize(size) {
  return size < 128 ? [size] : [128 + (size % 128), ...encodeSize(Math.floor(size / 128))];
}

function customSection(name, content) {
  const body = Buffer.concat([Buffer.from(encodeSize(name.length)), Buffer.from(name), content]);
  return Buffer.concat([Buffer.from([CUSTOM_SECTION, ...encodeSize(body.length)]), body]);
}

function readModule(name) {
  return withoutNames(readFileSync(join(dirname(glue), `${name}.wasm`)));
}

/** The loader names the parts that need a chunk in a comment above it. */
function usersOf(chunk, loader) {
  const comment = loader.match(new RegExp(`/\\* (.+) \\*/\nconst __${chunk} =`));
  if (!comment) throw new Error(`the splitter's loader doesn't say which parts need ${chunk}`);
  return comment[1].split(", ");
}

/** Returns the path of the part's file. The crate `publish` selects files by the part's name in it. */
function writePart(part, loader) {
  const modules = Array.from(loader.matchAll(PART_FETCH), (match) => match[1]);
  const chunks = modules.filter((name) => !name.startsWith(PART_PREFIX) && usersOf(name, loader).includes(part));
  const sections = chunks.map((chunk) => customSection(chunk, readModule(chunk)));
  // The splitter writes no module for a part whose code is all in chunks.
  const own = modules.includes(PART_PREFIX + part) ? readModule(PART_PREFIX + part) : EMPTY_MODULE;
  const content = Buffer.concat([own, ...sections]);
  const path = `${folder}/${part}-${createHash("sha256").update(content).digest("hex").slice(0, 12)}.wasm`;
  writeFileSync(join(site, path), content);
  return path;
}

/** Writes all parts, and returns a loader that fetches them from the site. */
function writeParts(loader) {
  const fetches = loader.replace(PART_FETCH, (_, name) => (name.startsWith(PART_PREFIX) ? "fetchPart()" : `fetchChunk("${name}")`));
  const code = fetches.replace(PART_LOADER, (_, start, part) => `${start}partLoader("${writePart(part, loader)}")`);
  // A part's loader asks for all its missing modules before it first waits, so they share the download that it has begun.
  // Streaming would fail on a host that sends the wrong content type.
  return `let fetchPart;
    function partLoader(path) {
      const compile = async () => WebAssembly.compile(await (await fetch(netsplitAddress.fileUrl(path))).arrayBuffer());
      return (load) => wrapAsyncCb(() => {
        let module;
        fetchPart = () => (module ??= compile());
        return load();
      });
    }
    async function fetchChunk(name) {
      return WebAssembly.Module.customSections(await fetchPart(), name)[0];
    }
    ${code}`;
}

mkdirSync(join(site, folder), { recursive: true });
const loaderFile = join(dirname(glue), "__wasm_split.js");
const loader = readFileSync(loaderFile, "utf8");
if (!loader.includes(STREAMING) || loader.search(PART_FETCH) < 0 || loader.search(PART_LOADER) < 0) throw new Error("the splitter's loader has changed");
writeFileSync(loaderFile, writeParts(loader).replaceAll(STREAMING, BUFFERED));
// The glue names the loader once per part.
const logOverride = { "duplicate-object-key": "silent" };
buildSync({ entryPoints: [glue], outdir: site, bundle: true, format: "esm", minify: true, logOverride });
const app = glue.replace(/\.js$/, "_bg.wasm");
copyFileSync(app, join(site, basename(app)));
