// Lets a test choose the repository that the site knows, and see the issues that the page would open there.

import { execFileSync } from "node:child_process";
import { temporaryFolder } from "./folders.mjs";
import { root } from "./paths.mjs";

export const REPORT = "Report a problem";

/** Gives the page the start script of a site that was built for this repository, which may be empty. */
export async function buildFor(page, repository) {
  const staging = temporaryFolder();
  const env = { ...process.env, TRUNK_STAGING_DIR: staging, NETSPLIT_REPOSITORY: repository };
  execFileSync(process.execPath, ["www/bundle.mjs"], { cwd: root, env });
  await page.route(/generated\/boot\.js/, (route) => route.fulfill({ path: `${staging}/generated/boot.js` }));
}

/** Returns a list that receives the address of each tab that the page asks for. No such tab opens. */
export async function noteNewTabs(page) {
  const addresses = [];
  await page.exposeFunction("noteNewTab", (address) => addresses.push(address));
  await page.addInitScript(() => (globalThis.open = (address) => void globalThis.noteNewTab(address)));
  return addresses;
}
