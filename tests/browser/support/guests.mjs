// Test helpers for WASI modules: those of tests/data/guests/build.sh, and tiny ones that misbehave.

import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { executable } from "./paths.mjs";

export const BROADCAST = "projects/broadcast";

export const guestPath = (name) => join(executable("NETSPLIT_GUESTS"), name);

export const guest = (name) => ({ name, base64: readFileSync(guestPath(name), "base64") });

// Runs in the page.
export function dropFiles(files) {
  const dataTransfer = new DataTransfer();
  for (const { name, base64 = "", zeros = 0 } of files) {
    dataTransfer.items.add(new File([Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0)), new Uint8Array(zeros)], name));
  }
  document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
}

// Returns [{ scenario, seed, digest }] from the command line.
export function nativeRuns(path, stage) {
  const words = ["run", BROADCAST, path, "--stage", String(stage), "--seed", "1", "--json"];
  return JSON.parse(spawnSync(executable("NETSPLIT_BIN"), words, { encoding: "utf8" }).stdout).runs;
}

// Returns a module whose `_start`, which is function 1, has these instructions.
export function tinyModule(instructions) {
  const sized = (...bytes) => [bytes.flat().length, ...bytes.flat()];
  const name = (text) => sized(...Buffer.from(text));
  const sections = {
    1: [1, 0x60, 0, 0],
    2: [1, name("wasi_snapshot_preview1"), name("sched_yield"), 0, 0],
    3: [1, 0],
    5: [1, 0, 1],
    7: [2, name("_start"), 0, 1, name("memory"), 2, 0],
    10: [1, sized(0, instructions, 0x0b)],
  };
  const bytes = Object.entries(sections).flatMap(([id, content]) => [Number(id), ...sized(...content)]);
  return Buffer.from([0, ...Buffer.from("asm"), 1, 0, 0, 0, ...bytes]);
}
