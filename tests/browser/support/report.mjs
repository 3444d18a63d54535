// Lets a test choose the repository that the site knows.

import { execFileSync } from "node:child_process";
import { temporaryFolder } from "./folders.mjs";
import { root } from "./paths.mjs";

export const REPORT = "Report a problem";
export const OPEN_ISSUE = "Open an issue";

async function buildWith(page, variables) {
  const staging = temporaryFolder();
  execFileSync(process.execPath, ["www/bundle.mjs"], { cwd: root, env: { ...process.env, TRUNK_STAGING_DIR: staging, ...variables } });
  await page.route(/generated\/boot\.js/, (route) => route.fulfill({ path: `${staging}/generated/boot.js` }));
}

/** Gives the page the start script of a site that was built for this repository, which may be empty. */
export const buildFor = (page, repository) => buildWith(page, { NETSPLIT_REPOSITORY: repository });

/** Does the same for a site that a workflow has built in the repository `fork/netsplit` on GitHub. */
export function buildInWorkflow(page, { hasIssues }) {
  const folder = temporaryFolder({ "event.json": JSON.stringify({ repository: { has_issues: hasIssues } }) });
  const workflow = { GITHUB_SERVER_URL: "https://github.com", GITHUB_REPOSITORY: "fork/netsplit", GITHUB_EVENT_PATH: `${folder}/event.json` };
  return buildWith(page, { NETSPLIT_REPOSITORY: undefined, ...workflow });
}
