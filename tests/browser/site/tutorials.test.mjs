// Follows the README and the tutorials. Their commands, programs and files are read from the Markdown.

import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { failureReason, openTask, run, setProgram, showColumn } from "../support/course.mjs";
import { temporaryFolder } from "../support/folders.mjs";
import { MOVING } from "../support/frames.mjs";
import { expect, test } from "../support/harness.mjs";
import { demoFrame } from "../support/host.mjs";
import { dist, executable, root } from "../support/paths.mjs";
import { LAPTOP, button, leader, node, part, phase, says, settled, type } from "../support/session.mjs";

// Every other command in a `sh` block is run.
const BUILD_COMMANDS = ["./dev serve", "./dev test", "./dev install"];
// These commands don't end, and get a free port.
const SERVERS = [[/^netsplit serve/, "$& --port 0"], [/^python3 -m http.server \d+/, '"$PYTHON" -u -m http.server 0']];

const read = (...path) => readFileSync(join(...path), "utf8");
const blocks = (text, language) => [...text.matchAll(new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\``, "gms"))].map(([, code]) => code);
const addressIn = (text) => text.match(/`#\/(.*?)`/)[1];

function commandsIn(text) {
  const lines = blocks(text, "sh").flatMap((code) => code.trim().split("\n"));
  return lines.filter((line) => !BUILD_COMMANDS.some((start) => line.startsWith(start)));
}

// A file is a block after "Save this as `PATH`:".
function saveFiles(folder, text) {
  for (const [, path, content] of text.matchAll(/ as `(\S+)`:\n\n```\w+\n(.*?)^```/gms)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
}

// `true` stands in for the user's browser.
function shellArguments(cwd, line) {
  const env = { PYTHON: "python3", ...process.env, BROWSER: "true", NETSPLIT_DIST: dist, NETSPLIT_BIN: executable("NETSPLIT_BIN") };
  return ["sh", ["-c", `exec ${line.replace(/^netsplit/, '"$NETSPLIT_BIN"')}`], { cwd, env, encoding: "utf8" }];
}

async function withServer(folder, line, visit) {
  const server = spawn(...shellArguments(folder, line));
  try {
    const output = String(await Promise.race([once(server.stdout, "data"), once(server, "close")]));
    expect(output, line).toContain("http://");
    await visit(output.match(/http:\/\/[\d.:]+/)[0]);
  } finally {
    server.kill();
  }
}

/** Each command must succeed, unless its comment begins with "fails". `visit` gets the address of a server. */
async function runCommands(folder, lines, visit) {
  expect(lines).not.toEqual([]);
  for (const line of lines) {
    const server = SERVERS.find(([pattern]) => pattern.test(line));
    if (server) {
      await withServer(folder, line.replace(...server), visit);
    } else {
      const { status, stdout, stderr } = spawnSync(...shellArguments(folder, line));
      expect(status, `${line}\n${stdout}${stderr}`).toBe(line.includes("# fails") ? 1 : 0);
    }
  }
}

async function runProgram(page, text) {
  await showColumn(page, "code");
  await setProgram(page, text);
  await run(page);
}

test.always("the README's commands and embed work, and its program is that of the first tutorial", async ({ page, site, openArticle }) => {
  const text = read(root, "README.md");
  await runCommands(temporaryFolder(), commandsIn(text), async (url) => expect(await (await fetch(url)).text()).toContain("Start the course"));
  expect(blocks(text, "python")).toEqual(blocks(read(root, "docs/first-fix.md"), "python").slice(0, 1));
  await openArticle(blocks(text, "html")[0].replaceAll("https://SITE/", site.url));
  await expect(node(await demoFrame(page), "n5")).toBeVisible();
});

test("the first program fails as its tutorial says, and the fix passes only with its sync", async ({ page, open }) => {
  const text = read(root, "docs/first-fix.md");
  const [[wrong, fixed], [failure, cause]] = [blocks(text, "python"), blocks(text, "text")];
  const unsynced = fixed.replace(/.*disk\.sync.*/, "");
  await runCommands(temporaryFolder({ "wrong.py": wrong, "fixed.py": fixed }), commandsIn(text));
  await runCommands(temporaryFolder({ "wrong.py": unsynced }), commandsIn(text).slice(0, 1));
  await openTask(page, open, addressIn(text));
  await runProgram(page, wrong);
  expect(await failureReason(page)).toContain(failure.trim());
  await button(page, "Explain").click();
  await expect(part(page, "story")).toContainText(cause);
  await button(page, "Why?").click();
  await expect(page.locator(".cm-traced-current")).toContainText("reply(");
}, LAPTOP);

test("the first post plays both of its steps", async ({ page, allowOrigin }) => {
  const [text, folder] = [read(root, "docs/first-post.md"), temporaryFolder({ "post/favicon.ico": "" })];
  saveFiles(folder, text);
  await runCommands(folder, commandsIn(text), async (url) => {
    allowOrigin(url);
    await page.goto(url);
    const frame = await demoFrame(page);
    await frame.getByText("The three nodes have elected").waitFor();
    await frame.getByRole("button", { name: "Next" }).click();
    await phase(frame, 2, "reached");
    await frame.getByText("took over").waitFor();
    await page.close();
  });
}, { ...MOVING, needs: "python" });

test("the first lecture plays from its file, with a crash that isn't in the script", async ({ page, allowOrigin }) => {
  const folder = temporaryFolder();
  const press = (key) => settled(page).then(() => type(page, key));
  await runCommands(folder, commandsIn(read(root, "docs/first-lecture.md")));
  const url = pathToFileURL(join(folder, "lecture.html")).href;
  allowOrigin(url);
  await page.goto(url);
  await says(page, "progress", "Step 1 of 6");
  // At the slow speed of a lecture, each election would take several seconds.
  await type(page, "+", "+", "+");
  for (const caption of ["won with a majority", "What happens?", "The heartbeats stopped"]) {
    await press("PageDown");
    await says(page, "presenter", caption);
  }
  const second = await leader(page).getAttribute("data-process");
  await press(second.slice(1));
  await expect(leader(page)).not.toHaveAttribute("data-process", second);
  await type(page, "Space");
  await expect(button(part(page, "cluster"), "Play to the next change")).toBeVisible();
  await expect(part(page, "caption")).not.toContainText("The heartbeats stopped");
  await press("PageUp");
  await says(page, "caption", "keeps sending heartbeats");
  await expect(leader(page)).toHaveCount(1);
}, { ...LAPTOP, ...MOVING });

test("the first task is verified, and solved in the page", async ({ page, allowOrigin }) => {
  const [text, folder] = [read(root, "docs/first-task.md"), temporaryFolder()];
  const [[create, ...commands], task] = [commandsIn(text), join(folder, "tracks", addressIn(text))];
  await runCommands(folder, [create]);
  saveFiles(folder, text);
  for (const [, file, sentence] of text.matchAll(/^\| `(\S+)` \| (.*) \|$/gm)) {
    writeFileSync(join(task, file), read(task, file).replace(/WRITE ME[^"\n]*/, sentence));
  }
  await runCommands(folder, commands, async (url) => {
    allowOrigin(url);
    await openTask(page, (route) => page.goto(`${url}/${route}`), addressIn(text));
    await run(page);
    expect(await failureReason(page)).toContain("Expected 8");
    await runProgram(page, read(task, "solution.py"));
    await expect(part(page, "solved")).toBeVisible();
    await page.close();
  });
}, LAPTOP);
