// Launches the installed Chromium for the tests, without downloads or background network traffic.

import { chromium } from "playwright-core";

const ARGS = [
  "--headless",
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
];

export const OPTIONS = { executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium", args: ARGS };

export const launch = () => chromium.launch(OPTIONS);

// Unlike a test's context, a profile keeps downloads and compiled code on disk.
export const launchWithProfile = (folder) => chromium.launchPersistentContext(folder, OPTIONS);
