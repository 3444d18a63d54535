// Tests programs of several files: their tabs, their line numbers, and their live sessions.

import { createHash } from "node:crypto";
import { assertAccessible } from "../support/accessibility.mjs";
import { openTask, run, setProgram, showAllResults, showColumn } from "../support/course.mjs";
import { expect, test } from "../support/harness.mjs";
import { demoFrame } from "../support/host.mjs";
import { explainAtOnce, project, projectSolution, projects } from "../support/projects.mjs";
import { CLIPBOARD, LAPTOP, button, copyLink, digest, keys, openSession, part, says, settled } from "../support/session.mjs";
import { storeRecords, storedEntries } from "../support/work.mjs";

const BROADCAST = "projects/broadcast";

const MAIN = `from sim import node, reply
import store

@node.on("topology")
def topology(msg):
    reply(msg, {"type": "topology_ok"})

@node.on("broadcast")
def broadcast(msg):
    store.add(msg["body"]["message"])
    reply(msg, {"type": "broadcast_ok"})

@node.on("read")
def read(msg):
    reply(msg, {"type": "read_ok", "messages": store.values})
`;
const STORE = "values = []\n\ndef add(value):\n    values.append(value)\n";
const withStore = (text) => `${MAIN}# file: store.py\n${text}`;

const code = (page) => part(page, "editor").locator(".cm-content");
const tab = (page, name) => page.locator(`[data-file="${name}"]`);
const expectShown = (page, name) => expect(tab(page, name)).toHaveAttribute("aria-pressed", "true");
const expectSaved = (page, text, id = BROADCAST) =>
  expect.poll(async () => (await storedEntries(page, "draft", id)).findLast((entry) => !entry.is_kept)?.text).toBe(text);

async function nameFile(page, name) {
  await expect(page.getByLabel("File name")).toBeFocused();
  await page.getByLabel("File name").fill(name);
  await page.keyboard.press("Enter");
}

test("files are added, renamed and deleted, and stay one saved text", async ({ page, open }) => {
  await openTask(page, open, BROADCAST);
  await setProgram(page, MAIN);
  await button(page, "Add a file").click();
  await nameFile(page, "my-store");
  await says(page, "file-dialog", "Use letters, digits and _");
  await assertAccessible(page);
  await nameFile(page, "values");
  await expect(code(page)).toBeFocused();
  await page.keyboard.insertText(STORE);
  await button(page, "Rename or delete values.py").click();
  await nameFile(page, "store.py");
  await expectSaved(page, withStore(STORE));

  await tab(page, "main.py").click();
  await code(page).press("Control+End");
  await page.keyboard.insertText("x = '''");
  await expectSaved(page, `${MAIN}x = '''\n# file: store.py\n${STORE}`);
  await expect(tab(page, "store.py"), "an unfinished string doesn't swallow the next file").toBeVisible();
  await code(page).press("Control+z");
  await expectSaved(page, withStore(STORE));
  await page.reload();
  await run(page);
  await says(page, "verdict", "Stage 1 passed");

  await showColumn(page, "code");
  await tab(page, "store.py").click();
  await button(page, "Rename or delete store.py").click();
  await button(page, "Delete the file").click();
  await expectSaved(page, MAIN);
  await part(page, "other-versions").getByRole("button").first().click();
  await part(page, "version").getByRole("button").first().click();
  await expect(tab(page, "store.py")).toBeVisible();
  await expectSaved(page, withStore(STORE));
}, LAPTOP);

test("errors and the debugger name the file, and count its own lines", async ({ page, open }) => {
  await openTask(page, open, BROADCAST);
  await setProgram(page, withStore(STORE.replace("append", "push")));
  await run(page);
  await expect(tab(page, "store.py").getByRole("img", { name: "has errors" })).toBeVisible();
  await code(page).press("Control+Home");
  await page.keyboard.insertText("# New lines in another file don't move the error.\n\n");
  await showAllResults(page);
  await part(page, "exception").getByRole("button", { name: "store.py, line 4" }).click();
  await expectShown(page, "store.py");
  await expect(part(page, "editor").locator(".cm-activeLine")).toContainText("values.push(value)");
  await expect(part(page, "editor").locator(".cm-activeLine .cm-lintRange-error").first()).toBeVisible();

  await setProgram(page, STORE);
  await run(page);
  await showColumn(page, "code");
  await part(page, "editor").locator(".cm-lineNumbers").getByText("4", { exact: true }).click();
  await says(page, "debugger-result", /store.py, line 4 ran \d+ times/);
  await part(page, "debugger-visits").getByRole("button").first().click();
  await expect(part(page, "editor").locator(".cm-traced-current")).toContainText("values.append(value)");
  await button(page, "Previous line").click();
  await says(page, "debugger-line", "store.py, line 3");
  await button(page, "Previous line").click();
  await says(page, "debugger-line", "main.py, line 12");
  await expectShown(page, "main.py");
  await expect(part(page, "editor").locator(".cm-traced-current")).toContainText("store.add(");
  await assertAccessible(page);
}, LAPTOP);

test("a story leads to the line in its file", async ({ page, open }) => {
  await openTask(page, open, BROADCAST);
  await setProgram(page, `import handlers\n# file: handlers.py\n${withStore(STORE).replace("store.values", "store.valeus")}`);
  await run(page);
  await explainAtOnce(page);
  await says(page, "first-lines", "handlers.py");
  const line = part(page, "first-lines").getByRole("button", { name: "reply(msg" }).last();
  const [number, text] = [await line.locator(".story-line-number").innerText(), await line.locator("code").innerText()];
  await line.click();
  await expectShown(page, "handlers.py");
  await expect(part(page, "editor").locator(".cm-activeLine")).toHaveText(text);
  await expect(part(page, "editor").locator(".cm-lineNumbers .cm-activeLineGutter")).toHaveText(number);
}, LAPTOP);

test("a project that continues another one offers the learner's program and the reference", async ({ page, open }) => {
  const slug = projects.find((name) => project(name).starts_from === "raft-store");
  await openTask(page, open, `projects/${slug}`);
  await expect(button(page, "Copy my program")).toHaveCount(0);
  await storeRecords(page, { "draft:projects/raft-store": { text: withStore(STORE) } });
  await page.reload();
  await button(page, "Copy my program").click();
  await expectSaved(page, withStore(STORE), `projects/${slug}`);
  await button(page, "Add a file").click();
  await button(page, "Copy our solution").click();
  await expectShown(page, "raft_store.py");
  await expect(tab(page, "raft.py")).toBeVisible();
  await tab(page, "main.py").click();
  await expect(code(page)).toContainText("import store");
}, LAPTOP);

test("a finished system is broken by hand, shared and embedded with all its files", async ({ page, open, openArticle }) => {
  const [id, text] = ["projects/raft-store", projectSolution("raft-store")];
  await open("#/sandbox?project=raft-store");
  await says(page, "no-program", "no program for this project");
  const finished = `progress:${id}?stage=${project("raft-store").stages.length}`;
  await storeRecords(page, { [`draft:${id}`]: { text }, [finished]: { seeds: 3, tried: true } });
  await page.getByRole("link", { name: "Open the project" }).click();
  await page.getByRole("link", { name: "Break it by hand" }).click();
  await settled(page);
  await expect(page.locator(".arena [data-process^=n]")).toHaveCount(project("raft-store").live.nodes);
  await button(page, "Crash a node").click();
  await settled(page);
  await keys(page, "Space");
  await assertAccessible(page);
  const [expected, route] = [await digest(page), await copyLink(page)];
  await button(page, "Embed").click();
  await page.locator("[name=Format]").selectOption("script");
  await says(page, "snippet", 'project="raft-store"');
  const snippet = await part(page, "snippet").textContent();

  await page.evaluate(() => localStorage.clear());
  await openSession({ page, open }, route);
  expect(await digest(page)).toBe(expected);
  await expect(button(page, "Repair everything")).toBeVisible();
  await button(page, "Edit the code").click();
  await expect(page.locator(".printed-program")).toHaveAttribute("data-text", text);
  await expectSaved(page, undefined, id);
  await openArticle(snippet);
  expect(await digest(await demoFrame(page))).toBe(expected);
}, { ...LAPTOP, ...CLIPBOARD });

test("a program that is too long for a link is not shared without its code", async ({ page, open }) => {
  const noise = Array.from({ length: 900 }, (_, number) => `# ${createHash("sha256").update(String(number)).digest("hex")}\n`);
  await open("#/projects");
  await storeRecords(page, { [`draft:${BROADCAST}`]: { text: withStore(STORE) + noise.join("") } });
  await openSession({ page, open }, "#/sandbox?project=broadcast");
  await button(page, "Copy link").click();
  await says(page, "session", "Your program is too long for a link");
  expect(await page.evaluate(() => navigator.clipboard.readText())).not.toContain("project=broadcast");
}, { ...LAPTOP, ...CLIPBOARD });
