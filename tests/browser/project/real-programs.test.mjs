// Tests that a program of the simulator runs in its folder, or is told why not at the start. These tests open no page.

import { readFileSync } from "node:fs";
import { temporaryFolder } from "../support/folders.mjs";
import { expect, test } from "../support/harness.mjs";
import { root } from "../support/paths.mjs";
import { netsplit } from "../support/program.mjs";
import { initialised, withRealFolder } from "../support/real-cluster.mjs";

const PYTHON = { needs: "python" };
const source = (path) => readFileSync(`${root}${path}`, "utf8");
// The simulator's own tests run these programs.
const simulated = (name) => source(`sim-wasm/judge/tests/asyncio/programs/${name}.py`);

const ECHO = `import asyncio, time
from sim import node, reply

@node.on("echo")
def echo(msg):
    reply(msg, {"type": "echo_ok", "echo": msg["body"]["echo"]})
`;
const SLEEPING = `${ECHO}while True:\n    time.sleep(1)\n`;

const withProgram = (text, use, { task = "projects/unique-ids", files } = {}) =>
  withRealFolder(initialised(task, files), (folder) => {
    folder.write("program.py", text);
    return use(folder);
  });

const ECHOING = {
  "uses Maelstrom's library": simulated("echo_and_ids"),
  "loops over sys.stdin": simulated("stdin_loop"),
  "polls sys.stdin": simulated("stdin_polling"),
  "reads sys.stdin beside its tasks": simulated("stdin_tasks"),
  "starts a task at its top level": `${ECHO}task = asyncio.create_task(asyncio.sleep(1))`,
  "sleeps for ever at its top level": SLEEPING,
  "closes an event loop of its own": `${ECHO}loop = asyncio.new_event_loop()\nloop.run_until_complete(asyncio.sleep(0))\nloop.close()`,
  "cancels all tasks": `${ECHO}asyncio.run(asyncio.sleep(0.01))\nfor task in asyncio.all_tasks():\n    task.cancel()`,
};

for (const [what, text] of Object.entries(ECHOING)) {
  test(`a program that ${what} runs in its folder`, () => withProgram(text, async (folder) => {
    await folder.start("python3 -m sim node n1").prints("listens");
    const responses = await Promise.all([1, 2, 3].map((echo) => folder.request("n1", { type: "echo", echo })));
    expect(responses).toMatchObject([{ echo: 1 }, { echo: 2 }, { echo: 3 }]);
  }), PYTHON);
}

test("a program with Maelstrom's library calls a service", () => withProgram(simulated("counter"), async (folder) => {
  await folder.startCluster();
  for (const name of ["n1", "n2"]) await folder.request(name, { type: "add", delta: 2 });
  expect(await folder.request("n3", { type: "read" })).toMatchObject({ value: 4 });
}, { task: "projects/counter" }), PYTHON);

test("a program for Maelstrom runs without the given code", () => withProgram(simulated("echo_and_ids"), async (folder) => {
  await folder.startCluster();
  expect(await folder.request("n1", { type: "read", key: "tea" })).toMatchObject({ code: 10 });
}, { task: "08-store/read-index" }), PYTHON);

test("a broadcast on sys.stdin reaches every node", () => withProgram(source("tracks/projects/broadcast/second/main.py"), async (folder) => {
  await folder.startCluster();
  await folder.request("n1", { type: "broadcast", message: 7 });
  await expect.poll(() => folder.request("n5", { type: "read" })).toMatchObject({ messages: [7] });
}, { task: "projects/broadcast" }), PYTHON);

const NEIGHBOURS = `from maelstrom import Node
node, neighbours = Node(), []
@node.handler
async def topology(request):
    neighbours.extend(request.body["topology"][node.node_id])
    return {"type": "topology_ok"}
@node.handler
async def read(request):
    return {"type": "read_ok", "neighbours": neighbours}
node.run()`;

test("a node of a broadcast gets its topology first", () => withProgram(NEIGHBOURS, async (folder) => {
  await folder.start("python3 -m sim node n2").prints("listens");
  expect(await folder.request("n2", { type: "read" })).toMatchObject({ neighbours: ["n1", "n3", "n4", "n5"] });
}, { task: "projects/broadcast" }), PYTHON);

test("a file hides a standard module only if the program imports it", () => withProgram(`${ECHO}from store import names\nprint(names)`, async (folder) => {
  await (await folder.startCluster()).prints("n1: ['own queue', 'own log']");
}, {
  files: {
    "store/__init__.py": "from .parts import names",
    "store/parts.py": "import logging, queue\nnames = [queue.name, logging.name]",
    "queue.py": "name = 'own queue'",
    "logging.py": "name = 'own log'",
    "socket.py": "raise SystemExit('a stray file')",
  },
}), PYTHON);

const EXPLAINED = {
  "program.py:9: crypto.seal exists only in Netsplit's simulator": `${ECHO}from sim import crypto as tools\ndef hide():\n    tools.seal()`,
  "program.py:9: On CPython, asyncio.run can't wait inside a handler": `${ECHO}@node.on("wait")\ndef wait(msg):\n    asyncio.run(asyncio.sleep(1))`,
  "program.py:3: On CPython, a task that waits for sys.stdin": "import asyncio, sys\nasync def main():\n    for line in sys.stdin: pass\nasyncio.run(main())",
  "program.py:2: The top level is still running": "import time\ntime.sleep(3600)",
};

test("a program that can't work on CPython is told why at its start", () => withProgram("", async (folder) => {
  for (const [message, text] of Object.entries(EXPLAINED)) {
    folder.write("program.py", text);
    const cluster = await folder.startCluster();
    await cluster.prints(message);
    cluster.child.kill("SIGINT");
    await cluster.ended;
  }
  folder.write("program.py", `${ECHO}from sim import *\ndef verify(): pass\nverify()`);
  expect((await folder.startCluster()).output).not.toContain("exists only");
}), PYTHON);

test("the advised command runs a program that sleeps for ever", () => {
  const path = temporaryFolder({ "node.py": SLEEPING });
  const advised = netsplit(path, ..."test -w echo --node-count 1 --time-limit 1 --bin node.py".split(" ")).stderr.match(/netsplit (test .*)/)[1];
  expect(netsplit(path, ...advised.split(" ")).status).toBe(0);
}, PYTHON);
