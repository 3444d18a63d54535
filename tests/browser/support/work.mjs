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

// Writes records to local storage. The keys have no namespace.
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
