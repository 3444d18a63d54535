// Test helpers for several tabs, for the saved program and for backup files.

import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { fromMenu, openTask } from "./course.mjs";

export const ECHO = "01-messages/echo";

export async function openTab(context, site, task = ECHO) {
  const tab = await context.newPage();
  await openTask(tab, (route) => tab.goto(site.url + route), task);
  return tab;
}

export const waitForProgram = (page, text) => page.locator("[data-test=editor]").getByText(text).waitFor();

export const press = (scope, name) => scope.getByRole("button", { name, exact: true }).click();

/**
 * Returns the entries of one kind, such as "draft", as [{ id, value }] with the oldest first. `stored` is a copy of the local storage.
 * playground-ui/src/store/entries.rs describes their keys.
 */
export function entriesIn(stored, kind) {
  const pattern = new RegExp(`^netsplit:(?:1:${kind}:(.*)|2:${kind}:(.*)#.*)$`);
  const matches = Object.keys(stored).sort().map((key) => pattern.exec(key)).filter(Boolean);
  return matches.map(([key, oldId, id]) => ({ id: id ?? oldId, value: JSON.parse(stored[key]) }));
}

export const storedEntries = async (page, kind, task) =>
  entriesIn(await page.evaluate(() => ({ ...localStorage })), kind).filter(({ id }) => id === task).map(({ value }) => value);

export function fillStorage() {
  for (let size = 1 << 22; size >= 1; size >>= 1) {
    try {
      localStorage.filler = (localStorage.filler ?? "") + "x".repeat(size);
    } catch {
      // A smaller piece may still fit.
    }
  }
}

// Writes records to local storage, as releases up to format 8 did. The keys have no namespace.
export const storeRecords = (page, records) =>
  page.evaluate((records) => {
    for (const [key, value] of Object.entries(records)) localStorage.setItem(`netsplit:1:${key}`, JSON.stringify(value));
  }, records);

async function inBackupDialog(page, action) {
  await fromMenu(page, "Save or load your work");
  const dialog = page.locator("[data-test=backup]");
  const result = await action(dialog);
  await press(dialog, "Close");
  return result;
}

// Returns the content of the file.
export const saveBackup = (page) =>
  inBackupDialog(page, async (dialog) => {
    const [download] = await Promise.all([page.waitForEvent("download"), press(dialog, "Save to a file")]);
    return JSON.parse(await readFile(await download.path(), "utf8"));
  });

// Returns the page's message. `choice` is a button to press in it.
export const loadBackup = (page, content, choice) =>
  inBackupDialog(page, async (dialog) => {
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), press(dialog, "Load from a file")]);
    await chooser.setFiles({ name: "work.json", mimeType: "application/json", buffer: Buffer.from(content) });
    if (choice) await press(dialog, choice);
    return dialog.locator(".notice").innerText();
  });

// Waits until the home page shows this many solved tasks in the first track.
export const waitForSolved = (page, count) => page.locator(`[data-track="01-messages"] [data-solved-count="${count}"]`).waitFor();

// Makes an assignment of one task, opens it as a student, and returns its route.
export async function openAssignment(page, open, task = ECHO) {
  await open("#/assign");
  await page.getByLabel("Title").fill("Lab 1");
  await page.locator(`input[value="${task}"]`).check();
  const address = await page.locator("[data-test=snippet]").innerText();
  await page.goto(address);
  await page.getByLabel("Your name").fill("student");
  return new URL(address).hash;
}

export const expectPassed = (page, count) => expect(page.locator("main .progress-line")).toHaveAttribute("data-solved-count", String(count));
