// Drives an ordinary Firefox through Puppeteer and WebDriver BiDi. Playwright would need its own patched build.

import { launch } from "puppeteer-core";
import { temporaryFolder } from "../../browser/support/folders.mjs";
import { openPage } from "./page.mjs";

const PREFERENCES = {
  // Without names to look up and without a proxy, Firefox reaches none of Mozilla's services.
  "network.dns.disabled": true,
  "network.proxy.type": 0,
  "network.trr.mode": 5,
  "network.captive-portal-service.enabled": false,
  "network.connectivity-service.enabled": false,
  // Automation would otherwise relax rules that hold for visitors.
  "remote.prefs.recommended": false,
  "security.fileuri.strict_origin_policy": true,
  "ui.prefersReducedMotion": 1,
};

export async function start(defaultViewport) {
  const options = { browser: "firefox", executablePath: process.env.FIREFOX, defaultViewport, extraPrefsFirefox: PREFERENCES };
  // As root, Firefox refuses to start in the home folder of another user, which a container can have.
  const env = process.getuid?.() === 0 ? { ...process.env, HOME: temporaryFolder() } : process.env;
  // The runner limits the time.
  const browser = await launch({ ...options, env, timeout: 0, protocolTimeout: 0 });
  return {
    newDriver: async () => openPage(await browser.createBrowserContext()),
    stop: () => browser.close(),
  };
}
