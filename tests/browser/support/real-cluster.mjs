// Test helpers that run a saved folder on CPython, with the commands that its README gives.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { join } from "node:path";
import { expect } from "@playwright/test";
import { temporaryFolder } from "./folders.mjs";
import { netsplit } from "./program.mjs";

const HOST = "127.0.0.1";
// These lie below the ports that the system gives to outgoing connections, so a killed node gets its port back.
let nextPort = 20_000 + 500 * Number(process.env.TEST_PARALLEL_INDEX ?? 0);

export async function listenOn(port) {
  const server = createServer().listen(port, HOST);
  await once(server, "listening");
  return server;
}

async function freePort() {
  const port = nextPort++;
  try {
    await once((await listenOn(port)).close(), "close");
    return port;
  } catch (error) {
    if (error.code !== "EADDRINUSE") throw error;
    return freePort();
  }
}

class RealFolder {
  ports = {};
  children = [];

  constructor(path) {
    this.path = path;
  }

  read = (name) => readFileSync(join(this.path, name), "utf8");
  write = (name, text) => writeFileSync(join(this.path, name), text);

  /** Starts a line of the README. `before` can set a limit of the shell, and `options` are those of `spawn`. */
  start(line, before = "", options = {}) {
    const child = spawn("sh", ["-c", before + line.replace(/^python3/, 'exec "${PYTHON:-python3}"')], { cwd: this.path, ...options });
    const job = { child, output: "", ended: once(child, "close") };
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (job.output += text));
    job.prints = (text) => expect.poll(() => job.output).toContain(text);
    this.children.push(job);
    return job;
  }

  async run(line) {
    const job = this.start(line);
    const [code] = await job.ended;
    return { code, output: job.output };
  }

  async startCluster(before, options) {
    const job = this.start("python3 -m sim cluster", before, options);
    await job.prints("The cluster is running");
    job.ids = Object.fromEntries([...job.output.matchAll(/^(\S+) is process (\d+)/gm)].map(([, name, id]) => [name, Number(id)]));
    return job;
  }

  /** Returns the body of the response to these bytes. Like a node, it gives error 11 for no effect, and 0 if that is unknown. */
  exchange(name, bytes, timeout = 0) {
    return new Promise((resolve) => {
      const socket = connect({ port: this.ports[name], host: HOST, timeout }, () => socket.write(bytes));
      const finish = (body) => (resolve(body), socket.destroy());
      socket.on("data", (line) => finish(JSON.parse(line).body));
      socket.on("error", ({ code }) => finish({ type: "error", code: code === "ECONNREFUSED" ? 11 : 0 }));
      for (const event of ["timeout", "close"]) socket.on(event, () => finish({ type: "error", code: 0 }));
    });
  }

  /** Sends the text and closes the sending side, as `nc -N` does. Returns the bodies that arrive until the node closes the connection. */
  async pipe(name, text) {
    const socket = connect({ port: this.ports[name], host: HOST, allowHalfOpen: true }).end(text);
    const output = Buffer.concat(await socket.toArray()).toString();
    return output.split("\n").filter(Boolean).map((line) => JSON.parse(line).body);
  }

  requests = 0;

  request(dest, body, timeout) {
    const message = { src: `c${++this.requests}`, dest, body: { ...body, msg_id: 1 } };
    return this.exchange(dest, `${JSON.stringify(message)}\n`, timeout);
  }
}

/** Gives the folder free ports, and ends its processes afterwards. */
export async function withRealFolder(path, use) {
  const folder = new RealFolder(path);
  const [settings, line] = [folder.read("cluster.toml"), /^(\S+) = \d+$/gm];
  for (const [, name] of settings.matchAll(line)) folder.ports[name] = await freePort();
  folder.write("cluster.toml", settings.replace(line, (_, name) => `${name} = ${folder.ports[name]}`));
  try {
    return await use(folder);
  } finally {
    for (const { child } of folder.children) child.kill("SIGINT");
    await Promise.all(folder.children.map(({ ended }) => ended));
  }
}

export const dataFile = (name) => readFileSync(new URL(`../../data/sim/${name}`, import.meta.url), "utf8");

export const refusal = (text) => ({ code: 2, output: expect.stringContaining(text) });

/** Returns a folder of `netsplit init`, which also has these files. */
export function initialised(task, files) {
  const path = temporaryFolder(files);
  expect(netsplit(path, "init", task, ".").status).toBe(0);
  return path;
}

/** Runs a test in the folder of a project, with tests/data/sim/probe.py as its program. */
export const withProbe = (use, project = "unique-ids", files = {}) =>
  withRealFolder(initialised(`projects/${project}`, files), (folder) => {
    folder.write("program.py", dataFile("probe.py"));
    return use(folder);
  });
