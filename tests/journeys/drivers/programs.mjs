// Finds and starts the programs that the drivers need.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { delimiter, resolve } from "node:path";

// Returns the path of the first of `names` that is installed. A name may also be an absolute path.
export function findProgram(...names) {
  const folders = process.env.PATH.split(delimiter);
  return names.flatMap((name) => folders.map((folder) => resolve(folder, name))).find(existsSync);
}

// Starts a program in a process group of its own, so that `stop` also ends its children.
export async function startProgram(program, args, options) {
  const child = spawn(program, args, { stdio: "ignore", detached: true, ...options });
  await once(child, "spawn");
  const exited = once(child, "exit");
  const kill = () => process.kill(-child.pid);
  process.on("exit", kill);
  child.on("exit", () => process.off("exit", kill));
  async function stop() {
    if (child.exitCode === null && child.signalCode === null) kill();
    await exited;
  }
  return { child, stop };
}
