// Tests WASI modules in place of the Python program, in a project and in the sandbox.

import { join } from "node:path";
import { assertAccessible } from "../support/accessibility.mjs";
import { openTask, run, setProgram, showColumn, showReading, toggleMenu } from "../support/course.mjs";
import { temporaryFolder } from "../support/folders.mjs";
import { BROADCAST, dropFiles, guest, guestPath, nativeRuns, tinyModule } from "../support/guests.mjs";
import { expect, test } from "../support/harness.mjs";
import { WHOLE_HUNT } from "../support/hunts.mjs";
import { CLIPBOARD, button, configure, copyLink, digest, keys, node, part, settled } from "../support/session.mjs";
import { LONG_WAIT } from "../support/waits.mjs";
import { addWorkerScript, slowClocks } from "../support/workers.mjs";

async function drop(page, file) {
  await page.evaluate(dropFiles, [file]);
  await expect(part(page, "module-card")).toContainText(file.name);
}

async function expectNativeDigests(page, path, stage) {
  const runs = nativeRuns(path, stage);
  expect(runs.length).toBeGreaterThan(0);
  for (const { scenario, digest } of runs) await expect(page.locator(`[data-scenario=${scenario}]`)).toHaveAttribute("data-digest", digest);
}

test("a module solves a stage, outlasts a reload, and leaves the Python program alone", async ({ page, open }) => {
  const downloads = [];
  page.on("request", (request) => request.url().includes("netsplit-runtime") && downloads.push(request));
  await openTask(page, open, `${BROADCAST}?stage=4`);
  await setProgram(page, "my draft");
  await run(page);
  expect(downloads).toHaveLength(0);
  await toggleMenu(page);
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button(page, "Use a .wasm file").press("Enter")]);
  await chooser.setFiles(guestPath("rust.wasm"));
  await expect(part(page, "module-card")).toContainText("rust.wasm");
  expect(downloads).toHaveLength(1);
  await page.reload();
  await run(page);
  await expect(part(page, "solved")).toBeVisible();
  await expectNativeDigests(page, guestPath("rust.wasm"), 4);
  await assertAccessible(page);
  await showColumn(page, "code");
  await button(page, "Go back to Python").click();
  await expect(part(page, "editor")).toBeVisible();
  await page.reload();
  await expect(part(page, "editor").getByText("my draft")).toBeVisible();
});

test("a bug in Go is found by the hunt, shrunk, told, and gone in the next build", async ({ page, open }) => {
  await openTask(page, open, `${BROADCAST}?stage=3`);
  await drop(page, guest("go-with-bug.wasm"));
  await run(page);
  await part(page, "verdict").filter({ hasText: "of the hunt fails" }).waitFor(LONG_WAIT);
  await showReading(page, "Story");
  const copy = page.locator(".story-step", { hasText: "copy" }).first();
  await copy.click(LONG_WAIT);
  await expect(copy).toContainText("copy(");
  await expect(part(page, "shrink-status")).toContainText("a shorter one with");
  await drop(page, guest("go.wasm"));
  await part(page, "focus-pane").getByRole("button", { name: "Run the same faults" }).click();
  await expect(part(page, "focus-pane")).toContainText("This run passes");
}, { needs: "go", ...WHOLE_HUNT });

const MISBEHAVIOURS = [
  [[0x03, 0x40, 0x0c, 0, 0x0b], "The program is in an endless loop"],
  [[0x41, 0x7f, 0x40, 0, 0x1a], "needs more than 256 MB"],
  [[0x10, 1, 0x10, 1], "overflowed its stack"],
  [[0x00], "The program crashed"],
  [[], "exited with code 0"],
];

// These functions run at the start of each worker.
const BROWSERS = {
  "with its own runtime": () => {},
  "that can't suspend": () => delete WebAssembly.Suspending,
  "with room for two memories": () => {
    let count = 0;
    WebAssembly.Memory = new Proxy(WebAssembly.Memory, { construct: (Memory, [size]) => new Memory(++count > 2 ? { initial: -1 } : size) });
  },
};

for (const [kind, script] of Object.entries(BROWSERS)) {
  test(`a browser ${kind} gives the runs of the command line`, async ({ page, open, context }) => {
    await addWorkerScript(context, script);
    await slowClocks(context);
    await openTask(page, open, `${BROADCAST}?stage=2`);
    await drop(page, guest("go.wasm"));
    await run(page);
    await expectNativeDigests(page, guestPath("go.wasm"), 2);
    await open(`#/${BROADCAST}?stage=1`);
    for (const [index, [instructions, cause]] of MISBEHAVIOURS.entries()) {
      const [name, bytes] = [`${index}.wasm`, tinyModule(instructions)];
      await drop(page, { name, base64: bytes.toString("base64") });
      await run(page);
      await expect(part(page, "results")).toContainText(cause);
      await expectNativeDigests(page, join(temporaryFolder({ [name]: bytes }), name), 1);
    }
  }, { needs: "go" });
}

test("a file that can't be a node is refused, and replaces nothing", async ({ page, open, expectProblem }) => {
  await openTask(page, open, BROADCAST);
  const rust = guest("rust.wasm");
  expectProblem(/netsplit-runtime|ERR_FAILED/);
  await page.route("**/netsplit-runtime*", (route) => route.abort(), { times: 1 });
  await page.evaluate(dropFiles, [rust]);
  await expect(part(page, "module-status")).toContainText("Check your connection");
  await drop(page, { ...rust, name: "<b>узел (1).WASM" });
  const refusals = [
    [[{ name: "main.go", base64: btoa("package main") }], "main.go can't be a node: it isn't WebAssembly"],
    [[{ name: "empty.wasm" }], "empty.wasm can't be a node"],
    [[{ name: "cut.wasm", base64: rust.base64.slice(0, 4000) }], "it is damaged"],
    [[{ ...rust, zeros: 64 << 20 }], "it is larger than 64 MB"],
    [[rust, rust], "only one file"],
  ];
  for (const [files, cause] of refusals) {
    await page.evaluate(dropFiles, files);
    await expect(part(page, "module-status")).toContainText(cause);
  }
  await button(part(page, "module-status"), "Close").click();
  await run(page);
  await expect(part(page, "solved")).toBeVisible();
});

test("without a database, a module still runs and can be broken by hand", async ({ page, open, context }) => {
  await context.addInitScript(() => delete IDBFactory.prototype.open);
  await openTask(page, open, BROADCAST);
  await drop(page, guest("go.wasm"));
  await expect(part(page, "module-status")).toContainText("Drop it again after a reload");
  await open("#/sandbox?project=broadcast");
  await settled(page);
  // The check judges only the last read, which must therefore go to the node that crashes.
  await configure(page, { Nodes: 1 });
  await expect(part(page, "edited-nodes")).toHaveText("go.wasm runs on all nodes");
  const verdict = page.locator("[aria-busy=false] [data-check=broadcast]");
  await expect(verdict).toHaveAttribute("data-outcome", "pass");
  // The guest keeps its values only in memory, so a late crash loses some.
  await keys(page, "End");
  await settled(page);
  await button(page, "Crash a node").click();
  await expect(node(page, "n1")).toContainText("crashed");
  await button(page, "Repair everything").click();
  await expect(verdict).toHaveAttribute("data-outcome", "fail");
}, { needs: "go" });

test("a link to a session with a module needs the same file", async ({ page, open }) => {
  await open("#/sandbox");
  await part(page, "sandbox-choice").waitFor();
  await drop(page, guest("rust.wasm"));
  await page.locator(".session-verdict select").selectOption("broadcast");
  await settled(page);
  await keys(page, ...Array(12).fill("ArrowRight"));
  const [link, shared] = [await copyLink(page), await digest(page)];
  await button(page, "Go back to Python").click();
  await expect(part(page, "editor")).toBeVisible();
  await page.goto("about:blank");
  await open(link);
  await expect(part(page, "session-problem")).toContainText("doesn't have this build of rust.wasm");
  await page.evaluate(dropFiles, [guest("rust.wasm")]);
  await expect.poll(() => page.evaluate(() => Object.values(localStorage).join())).toContain("rust.wasm");
  await page.reload();
  expect(await digest(page)).toBe(shared);
}, CLIPBOARD);
