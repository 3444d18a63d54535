// Tests that nothing around a real node harms it: another folder, its output, stray files, or its clients. These tests open no page.

import { once } from "node:events";
import { mkdirSync, realpathSync, renameSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "../support/harness.mjs";
import { dataFile, initialised, listenOn, refusal, withProbe } from "../support/real-cluster.mjs";

const PYTHON = { needs: "python" };
const FILES = `python3 -m sim send '{"type": "files"}'`;
const line = (src, body) => `${JSON.stringify({ src, dest: "n1", body })}\n`;

/** Runs a test with two folders that have the same settings. */
const withTwins = (use) =>
  withProbe((first) =>
    withProbe((second) => {
      second.write("cluster.toml", first.read("cluster.toml"));
      second.ports = first.ports;
      return use(first, second);
    }),
  );

async function startNode(folder, name, before) {
  const node = folder.start(`python3 -m sim node ${name}`, before);
  await node.prints("listens");
  return node;
}

test("each command names the folder whose cluster has its ports", () => withTwins(async (first, second) => {
  const cluster = await first.startCluster();
  process.kill(cluster.ids.n2, "SIGKILL");
  await cluster.prints("n2 has ended");
  const message = `Port ${first.ports.n1} belongs to the cluster in ${realpathSync(first.path)}.`;
  for (const command of ["cluster", "node n1", "node n2", `send '{"type": "save", "name": "lost"}'`]) {
    expect(await second.run(`python3 -m sim ${command}`)).toEqual(refusal(message));
  }
  const { output } = await second.run("python3 -m sim status");
  expect(output).toContain(`n1 is down. ${message}`);
  expect(output).not.toContain("is process");
  expect(await first.run(FILES)).toEqual({ code: 0, output: 'n1: {"type": "files_ok", "files": {}}\n' });
  expect(await first.run("python3 -m sim node n1")).toEqual(refusal(`n1 is running already, as process ${cluster.ids.n1}`));
}), PYTHON);

test("a node exchanges no messages with a node of another folder", () => withTwins(async (first, second) => {
  const node = await startNode(first, "n1");
  // The second folder's n2 doesn't know the port of this n1, so it starts.
  second.write("cluster.toml", `files = ["program.py"]\n[nodes]\nn2 = ${first.ports.n2}\n`);
  await startNode(second, "n2");
  void first.request("n1", { type: "forward" });
  await node.prints(`The messages to n2 are lost. Port ${first.ports.n2} belongs to the cluster in ${realpathSync(second.path)}.`);
  // A node of version 1.0 sends its messages without a greeting.
  expect(await first.exchange("n1", line("n3", { type: "save", name: "lost" }))).toMatchObject({ code: 12 });
  expect((await first.request("n1", { type: "files" })).files).toEqual({});
}), PYTHON);

test("folders with the same name in their settings form one cluster", () => withTwins(async (first, second) => {
  for (const folder of [first, second]) folder.write("cluster.toml", `name = "shop"\n${folder.read("cluster.toml")}`);
  await startNode(first, "n1");
  await startNode(second, "n2");
  expect(await first.request("n1", { type: "forward" })).toMatchObject({ by: "n2" });
}), PYTHON);

test("a new folder in the place of a running one shares neither its nodes nor its files", () => withTwins(async (first, second) => {
  await startNode(first, "n1");
  const [place, aside] = [first.path, initialised("echo")];
  renameSync(place, join(aside, "old"));
  renameSync(second.path, place);
  try {
    mkdirSync(join(place, "data/n1"), { recursive: true });
    expect(await first.run(FILES)).toEqual(refusal(`belongs to the cluster in ${realpathSync(aside)}/old.`));
    await first.request("n1", { type: "save", name: "journal" });
    expect(() => first.read("data/n1/journal")).toThrow("ENOENT");
  } finally {
    mkdirSync(second.path);
  }
}), PYTHON);

test("a node of version 1.0 counts as another cluster", () => withProbe(async (folder) => {
  const server = await listenOn(folder.ports.n1);
  const status = { src: "n1", dest: "c1", body: { process: 77, view: {}, in_reply_to: 1 } };
  server.on("connection", (socket) => socket.once("data", () => socket.end(`${JSON.stringify(status)}\n`)));
  expect(await folder.run(FILES)).toEqual(refusal("belongs to a cluster with an older `sim`, as process 77"));
  await once(server.close(), "close");
}), PYTHON);

test("a printed line appears at once, even if the terminal lacks one of its characters", () => withProbe(async (folder) => {
  const ascii = "unset PYTHONUNBUFFERED; export PYTHONIOENCODING=ascii; ";
  for (const start of [() => folder.startCluster(ascii), () => startNode(folder, "n1", ascii)]) {
    const job = await start();
    const send = folder.start(`python3 -m sim send '{"type": "print", "text": "é → 🙂"}'`, ascii);
    await send.ended;
    expect(JSON.parse(send.output.replace("n1: ", "")).text).toBe("é → 🙂");
    await job.prints("\\xe9 \\u2192 \\U0001f642 \\ud800");
    expect(job.output).not.toContain("has ended");
    job.child.kill("SIGINT");
    await job.ended;
  }
}), PYTHON);

test("a node without a keyboard skips a breakpoint, and says how to reach it", () => withProbe(async (folder) => {
  const cluster = await folder.startCluster();
  expect(await folder.request("n2", { type: "debug" })).toMatchObject({ type: "debug_ok" });
  await cluster.prints("python3 -m sim node n2");
}), PYTHON);

// The package of version 1.0 wrote these files. Each holds "the content of" and its name.
const OLD_DATA = JSON.parse(dataFile("data_of_1_0.json"));
const STRAY = [".DS_Store", "._journal", ".journal.swp", "Thumbs.db", "desktop.ini", "journal copy", "#journal#", "é", "folder/file"];

test.always("the data of version 1.0 opens whole, and without the files of other tools", () => withProbe(async (folder) => {
  const files = Object.fromEntries(Object.values(OLD_DATA).map((text) => [text.replace("the content of ", ""), text]));
  const first = await startNode(folder, "n1");
  expect((await folder.request("n1", { type: "files" })).files).toEqual(files);
  first.child.kill("SIGKILL");
  await first.ended;
  for (const name of [".hidden", "journal~"]) folder.write(`data/n1/${name}`, "");
  await startNode(folder, "n1");
  expect((await folder.request("n1", { type: "files" })).files).toEqual(files);
}, "unique-ids", { ...OLD_DATA, ...Object.fromEntries(STRAY.map((name) => [`data/n1/${name}`, ""])) }), PYTHON);

test("a client that closes its sending side gets its responses, also in a burst", () => withProbe(async (folder) => {
  // Each burst needs more descriptors than this if a waiting sync or a waiting client holds one.
  const [limit, count] = [100, 300];
  const node = await startNode(folder, "n1", `ulimit -n ${limit}; `);
  const numbers = [...Array(count).keys()];
  const responses = numbers.map((number) => ({ type: "save_ok", in_reply_to: number }));
  expect(await folder.pipe("n1", line("c1", { type: "save" }).trim())).toEqual([{ type: "save_ok" }]);
  for (const file of [{ name: "journal" }, {}]) {
    const lines = numbers.map((number) => line("c1", { type: "save", msg_id: number, ...file }));
    expect(await folder.pipe("n1", lines.join(""))).toEqual(responses);
  }
  // The system's queue of connections has 128 places on macOS.
  const crowd = numbers.slice(0, limit + 20).map((number) => folder.pipe("n1", line(`c${number}`, { type: "save", msg_id: number })));
  expect((await Promise.all(crowd)).flat()).toEqual(responses.slice(0, crowd.length));
  expect(node.output).not.toContain("Error");
}), PYTHON);

test("on macOS, a sync falls back to fsync only if the file system lacks the stronger call", () => withProbe(async (folder) => {
  folder.write("darwin.py", `import errno, fcntl, os, sys
from sim import files
def refuse(*arguments): raise OSError(getattr(errno, sys.argv[1]), sys.argv[1])
sys.platform, fcntl.F_FULLFSYNC, fcntl.fcntl, os.fsync = "darwin", 51, refuse, lambda descriptor: print("synced")
files.sync_and_close(os.open("program.py", os.O_RDWR))`);
  expect(await folder.run("python3 darwin.py ENOTSUP")).toEqual({ code: 0, output: "synced\n" });
  expect(await folder.run("python3 darwin.py EIO")).toEqual({ code: 1, output: expect.stringContaining("] EIO") });
}), PYTHON);
