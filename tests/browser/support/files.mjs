// Test helpers for files that go into the page and come out of it.

import { execFileSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { temporaryFolder } from "./folders.mjs";
import { button } from "./session.mjs";

const PYTHON = process.env.PYTHON ?? "python3";

/** Presses a button, and returns the path of the file that it saves. */
export async function download(page, label) {
  const [file] = await Promise.all([page.waitForEvent("download"), button(page, label).click()]);
  const path = join(temporaryFolder(), file.suggestedFilename());
  await file.saveAs(path);
  return path;
}

export async function choose(page, label, paths) {
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button(page, label).click()]);
  await chooser.setFiles(paths);
}

/** `files` maps paths to their content. Python writes the zip file, so that the page reads another tool's work. */
export function zipOf(files) {
  const [cwd, path] = [temporaryFolder(files), join(temporaryFolder(), "class.zip")];
  execFileSync(PYTHON, ["-m", "zipfile", "-c", path, ...readdirSync(cwd)], { cwd });
  return path;
}

export function unzip(path) {
  const folder = temporaryFolder({ "favicon.ico": "" });
  execFileSync(PYTHON, ["-m", "zipfile", "-e", path, folder]);
  return folder;
}
