// Test helpers that read the course's projects, and operate their page.

import { readFileSync, readdirSync } from "node:fs";
import { expect } from "@playwright/test";
import { toml } from "./course.mjs";
import { button, part } from "./session.mjs";

const root = new URL("../../../tracks/projects/", import.meta.url);

export const projects = toml("projects/track").tasks;

export const project = (slug) => toml(`projects/${slug}/project`);

function solutionFiles(slug) {
  const folder = new URL(`${slug}/solution/`, root);
  const names = readdirSync(folder).filter((name) => name.endsWith(".py"));
  return Object.fromEntries(names.map((name) => [name, readFileSync(new URL(name, folder), "utf8")]));
}

// Returns the reference solution as one text, with the files of the project that it starts from.
export function projectSolution(slug) {
  const base = project(slug).starts_from;
  const { "main.py": main, ...others } = { ...(base && solutionFiles(base)), ...solutionFiles(slug) };
  return main + Object.entries(others).map(([name, text]) => `# file: ${name}\n${text}`).join("");
}

// Opens the story of the first failure, without waiting for the shortest run.
export async function explainAtOnce(page) {
  await button(page, "Explain").first().click();
  const stop = button(page, "Use the shortest run so far");
  await expect(async () => {
    await stop.evaluateAll((buttons) => buttons[0]?.click());
    expect(await part(page, "story").count()).toBe(1);
  }).toPass();
}

/** Returns a program for the project "Unique IDs" that responds with this Python expression. */
export const idProgram = (id) => `from sim import node, reply
sent = []

@node.on("generate")
def generate(msg):
    sent.append(1)
    reply(msg, {"type": "generate_ok", "id": ${id}})
`;

// No scenario of the first two stages asks one node for 90 IDs, so only a hunt finds this bug.
export const WRAPPING = idProgram('f"{node.id}-{len(sent) % 90}"');
