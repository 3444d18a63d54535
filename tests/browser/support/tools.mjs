// Tells which tests can't run on this machine. `./dev` has set NETSPLIT_NO_<TOOL> to the command that installs a missing tool.

import { spawnSync } from "node:child_process";

// Only somebody with a source zip can lack git, so `./dev` doesn't install it.
if (spawnSync("git", ["--version"]).status !== 0) process.env.NETSPLIT_NO_GIT = "see https://git-scm.com";

/** Returns why a test that needs these tools is skipped, or nothing. */
export function skipReason(...tools) {
  const advice = (tool) => process.env[`NETSPLIT_NO_${tool.toUpperCase()}`];
  const missing = tools.find((tool) => tool && advice(tool));
  return missing && `needs ${missing}: ${advice(missing)}`;
}
