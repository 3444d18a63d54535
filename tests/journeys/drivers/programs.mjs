// Starts the programs that the drivers need.

import { spawn } from "node:child_process";
import { once } from "node:events";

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
