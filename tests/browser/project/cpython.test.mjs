// Tests the package `sim` for CPython in a folder of `netsplit init`. These tests share their helpers with the page's, but open no page.

import { spawnSync } from "node:child_process";
import { chmodSync, existsSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { temporaryFolder } from "../support/folders.mjs";
import { expect, test } from "../support/harness.mjs";
import { executable } from "../support/paths.mjs";
import { netsplit } from "../support/program.mjs";
import { idProgram } from "../support/projects.mjs";
import { dataFile, initialised, listenOn, refusal, withProbe } from "../support/real-cluster.mjs";

const PYTHON = { needs: "python" };

test("the simulator and CPython keep the same promises of the manual", () => withProbe(async (folder) => {
  const contract = dataFile("contract.py");
  const expected = [...contract.matchAll(/@case\nasync def (\w+)/g)].map(([, name]) => `HOLDS ${name}`);
  const results = (log) => log.match(/HOLDS \w+|BROKEN .*/g);
  folder.write("program.py", contract);
  const simulated = netsplit(folder.path, ..."test -w echo --bin program.py --nodes n1,n2 --time-limit 3 --trace".split(" "));
  expect(results(simulated.stdout)).toEqual(expected);
  folder.write("cluster.toml", folder.read("cluster.toml").replace(/^n3 .*/m, ""));
  const cluster = await folder.startCluster();
  await cluster.prints("FINISHED");
  expect(results(cluster.output)).toEqual(expected);
}), PYTHON);

test("garbage and an endless line get a message, and the node goes on", () => withProbe(async (folder) => {
  const cluster = await folder.startCluster();
  for (const garbage of ["GET / HTTP/1.1\r\n", Buffer.from([0xff, 0, 0xfe, 10]), '{"src": 1}\n', `${"[".repeat(50_000)}\n`]) {
    expect(await folder.exchange("n1", garbage)).toMatchObject({ code: 12, text: expect.stringContaining("a line of JSON with src, dest and body") });
  }
  await folder.exchange("n1", "x".repeat(16_000_001));
  await cluster.prints("n1: Closed a connection: a line may have at most 16,000,000 bytes.");
  expect(await folder.request("n1", { type: "unknown" })).toMatchObject({ code: 10 });
  expect(cluster.output).not.toContain("Traceback");
}), PYTHON);

test("a port in use, wrong settings and a wrong request each get a message", () => withProbe(async (folder) => {
  const server = await listenOn(folder.ports.n2);
  for (const command of ["cluster", "node n2"]) {
    expect(await folder.run(`python3 -m sim ${command}`)).toEqual(refusal(`Port ${folder.ports.n2} is in use`));
  }
  server.close();
  expect(await folder.run("python3 -m sim node n9")).toEqual(refusal("It has n1, n2, n3."));
  expect(await folder.run("python3 -m sim send '{type: read}'")).toEqual(refusal("isn't valid JSON"));
  expect(await folder.run(`python3 -m sim send '{"type": "read"}' --timeout 0.1`)).toEqual(refusal("Couldn't reach n1, n2, n3"));
  folder.write("program.py", "from sim import sign\nsign(1)");
  expect(await folder.run("python3 -m sim cluster")).toEqual(refusal("sign exists only in Netsplit's simulator"));
  folder.write("cluster.toml", '\uFEFFfiles = ["program.py"]\r\n[nodes]\r\nn1 = 70000\r\n');
  expect(await folder.run("python3 -m sim cluster")).toEqual(refusal("n1 needs a port"));
}), PYTHON);

test("a write that doesn't fit raises an error with the file's name, and changes nothing", () => withProbe(async (folder) => {
  // Without root, a limit on the size of files is the nearest thing to a full disk.
  await folder.startCluster("ulimit -f 100; ");
  const message = expect.stringMatching(/can't write 1,000,000 bytes to .*data\/n1\/(old|new): File too large/);
  expect(await folder.request("n1", { type: "fill" })).toMatchObject({ errors: [message, message, message], files: ["old"], content: "kept" });
}), PYTHON);

test("a dead or paused peer blocks nobody, and any node can respond to a client", () => withProbe(async (folder) => {
  const { ids } = await folder.startCluster();
  expect(await folder.request("n1", { type: "forward" })).toMatchObject({ by: "n2" });
  process.kill(ids.n2, "SIGSTOP");
  process.kill(ids.n3, "SIGKILL");
  expect(await folder.request("n1", { type: "flood" })).toMatchObject({ type: "flood_ok" });
}), PYTHON);

test("no node outlives its cluster, not even a paused one", () => withProbe(async (folder) => {
  for (const signal of ["SIGINT", "SIGHUP", "SIGTERM", "SIGKILL"]) {
    // As in a terminal, the process that adopts orphans must be in another session. Only then does the system end a paused one.
    const cluster = await folder.startCluster("", { detached: true });
    process.kill(cluster.ids.n1, "SIGSTOP");
    await folder.request("n2", { type: "files" });
    cluster.child.kill(signal);
    await expect.poll(() => folder.run("python3 -m sim status")).toMatchObject({ output: "n1 is down\nn2 is down\nn3 is down\n" });
    expect(cluster.output).not.toContain("Traceback");
  }
}), PYTHON);

test("a service keeps its values through a restart with a torn record", () => withProbe(async (folder) => {
  const cluster = await folder.startCluster();
  const cas = { type: "cas", key: "k", from: 1, to: 2 };
  expect(await folder.request("lin-kv", cas)).toMatchObject({ code: 20 });
  expect(await folder.request("lin-kv", { ...cas, create_if_not_exists: true })).toMatchObject({ type: "cas_ok" });
  cluster.child.kill("SIGINT");
  await cluster.ended;
  folder.write("data/lin-kv/journal", `${folder.read("data/lin-kv/journal")}["torn`);
  await folder.startCluster();
  expect(await folder.request("lin-kv", cas)).toMatchObject({ code: 22 });
  expect(await folder.request("lin-kv", { type: "read", key: "k" })).toMatchObject({ value: 2 });
}, "kafka-log"), PYTHON);

test("a service tells true from 1, and names a missing field", () => withProbe(async (folder) => {
  await folder.startCluster();
  await folder.request("lin-kv", { type: "write", key: "k", value: { a: 1, b: 2 } });
  const cas = (from) => folder.request("lin-kv", { type: "cas", key: "k", from, to: 2 });
  expect(await cas({ a: true, b: 2 })).toMatchObject({ code: 22 });
  expect(await cas({ b: 2, a: 1 })).toMatchObject({ type: "cas_ok" });
  expect(await folder.request("lin-kv", { type: "write", key: "k" })).toMatchObject({ code: 12, text: 'a write needs a "value"' });
}, "kafka-log"), PYTHON);

test("a Python that is too old gives no verdict in real time", () => {
  // This interpreter differs from the real one only in the version that it reports.
  const script = "import runpy, sys; sys.hexversion = 0x030900F0; del sys.argv[0]; runpy.run_path(sys.argv[0])";
  const cwd = temporaryFolder({ "node.py": idProgram("1"), "old": `#!/bin/sh\nexec "$REAL_PYTHON" -c '${script}' "$@"\n` });
  chmodSync(join(cwd, "old"), 0o755);
  const env = { ...process.env, REAL_PYTHON: process.env.PYTHON ?? "python3", PYTHON: "./old" };
  for (const line of ["run projects/unique-ids node.py --real-time --stage 1", "test -w unique-ids --bin node.py --real-time --time-limit 1"]) {
    const result = spawnSync(executable("NETSPLIT_BIN"), line.split(" "), { cwd, env, encoding: "utf8" });
    expect(result).toMatchObject({ status: 2, stderr: expect.stringContaining("sim needs Python 3.11 or later") });
  }
}, PYTHON);

test("a program that needs CPython gets the command that judges it there", () => {
  const withId = (id) => `import argparse\n${idProgram(id)}`;
  const path = temporaryFolder({ "right.py": withId('f"{node.id}-{len(sent)}"'), "wrong.py": withId("1") });
  const advised = (name) => netsplit(path, "run", "projects/unique-ids", name, "--stage", "1").stderr.match(/netsplit (run .*)/)[1].split(" ");
  expect(netsplit(path, ...advised("right.py"))).toMatchObject({ status: 0, stderr: expect.stringContaining("runs in real time") });
  expect(netsplit(path, ...advised("wrong.py"))).toMatchObject({ status: 1, stdout: expect.stringContaining("FAIL  unique") });
}, PYTHON);

test("in real time, a node keeps its files through a kill, and the command removes them", () => {
  const path = temporaryFolder({ "node.py": `${idProgram("1")}\nfrom sim import disk\ndisk.append("starts", "+")\nprint("starts:", disk.read("starts"), __file__)` });
  const { stdout } = netsplit(path, ..."run projects/unique-ids node.py --real-time --scenario restarts --trace".split(" "));
  const [, copy] = stdout.match(/starts: \+\+ (.*program\.py)/);
  expect(existsSync(copy), copy).toBe(false);
}, PYTHON);

test("an editor finds each wrong call, with the package and with a task's stubs", () => {
  const [pyright, slips] = [createRequire(import.meta.url).resolve("pyright/index.js"), dataFile("slips.txt")];
  const wrongLines = slips.split("\n").flatMap((line, index) => (line.startsWith("    ") ? [index] : []));
  for (const task of ["projects/counter", "echo"]) {
    const cwd = initialised(task, { "slips.py": slips });
    const { stdout } = spawnSync(process.execPath, [pyright, "--outputjson", "slips.py"], { cwd, encoding: "utf8" });
    expect([...new Set(JSON.parse(stdout).generalDiagnostics.map(({ range }) => range.start.line))]).toEqual(wrongLines);
  }
});
