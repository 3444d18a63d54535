// Tells which tests can't run on this machine. `./dev` has set NETSPLIT_NO_<TOOL> to the command that installs a missing tool.

/** Returns why a test that needs these tools is skipped, or nothing. */
export function skipReason(...tools) {
  const advice = (tool) => process.env[`NETSPLIT_NO_${tool.toUpperCase()}`];
  const missing = tools.find((tool) => tool && advice(tool));
  return missing && `needs ${missing}: ${advice(missing)}`;
}
