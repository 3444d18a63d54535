// Launches the installed Chromium for the tests, without downloads or background network traffic.

import { chromium } from "playwright-core";

// This replaces Playwright's list, which also turns off the separate storage that browsers give a frame on another site.
const DISABLED_FEATURES = [
  "AimEnabled", "AvoidCorsURLLoaderRestartOnRedirect", "AvoidUnnecessaryBeforeUnloadCheckSync", "DestroyProfileOnBrowserClose",
  "HttpsFirstBalancedModeAutoEnable", "HttpsUpgrades", "LensOverlay", "MediaRouter", "NetworkTimeServiceQuerying",
  "OptimizationHints", "PaintHolding", "Translate",
];

const ARGS = [
  `--disable-features=${DISABLED_FEATURES}`,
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
