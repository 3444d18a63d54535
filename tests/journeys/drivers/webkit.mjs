// Drives WebKitGTK, which shares its engine with Safari, through W3C WebDriver. It needs a display, so this starts Xvfb.

import { once } from "node:events";
import { createServer } from "node:net";
import { text } from "node:stream/consumers";
import { temporaryFolder } from "../../browser/support/folders.mjs";
import { until } from "../wait.mjs";
import { startProgram } from "./programs.mjs";

// GTK passes this setting on as `prefers-reduced-motion`.
const HOME_FILES = { ".config/gtk-3.0/settings.ini": "[Settings]\ngtk-enable-animations=false\n" };
// WebKit gets no proxy and no accessibility bus, and paints without a GPU.
const ENVIRONMENT = {
  GIO_USE_PROXY_RESOLVER: "dummy",
  NO_AT_BRIDGE: "1",
  WEBKIT_DISABLE_DMABUF_RENDERER: "1",
  WEBKIT_SKIA_ENABLE_CPU_RENDERING: "1",
};

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

// Xvfb picks a free display, and writes its number to file descriptor 3 when it is ready.
async function startDisplay() {
  const args = ["-displayfd", "3", "-screen", "0", "1920x1200x24", "-nolisten", "tcp", "-noreset"];
  const { child, stop } = await startProgram("Xvfb", args, { stdio: ["ignore", "ignore", "ignore", "pipe"] });
  return { name: `:${(await text(child.stdio[3])).trim()}`, stop };
}

async function command(method, url, body) {
  const response = await fetch(url, { method, body: JSON.stringify(body) });
  const { value } = await response.json();
  if (!response.ok) throw new Error(`${value.error}: ${value.message}`);
  return value;
}

// Each session is a new browser, with empty storage.
async function openSession(server, viewport) {
  const capabilities = { alwaysMatch: { timeouts: { script: null } } };
  const session = `${server}/session/${(await command("POST", `${server}/session`, { capabilities })).sessionId}`;
  const post = (path, body = {}) => command("POST", session + path, body);
  const evaluate = (expression) => post("/execute/sync", { script: `return ${expression}`, args: [] });
  const act = (type, actions) => post("/actions", { actions: [{ id: type, type, actions }] });
  const press = [{ type: "pointerDown", button: 0 }, { type: "pointerUp", button: 0 }];
  await post("/window/rect", viewport);
  return {
    open: (url) => post("/url", { url }),
    reload: () => post("/refresh"),
    evaluate,
    enterFrame: async (expression) => post("/frame", { id: await evaluate(expression) }),
    click: (x, y) => act("pointer", [{ type: "pointerMove", x, y }, ...press]),
    type: (keys) => act("key", [...keys].flatMap((value) => [{ type: "keyDown", value }, { type: "keyUp", value }])),
    close: () => command("DELETE", session),
  };
}

export async function start(viewport) {
  const [display, port] = [await startDisplay(), await freePort()];
  const env = { ...ENVIRONMENT, PATH: process.env.PATH, HOME: temporaryFolder(HOME_FILES), DISPLAY: display.name };
  const driver = await startProgram("WebKitWebDriver", [`--port=${port}`], { env, stdio: ["ignore", "ignore", "pipe"] });
  // If the page's process crashes, the command fails with "unknown error". Only this output names the cause.
  driver.child.stderr.unref().pipe(process.stderr);
  const server = `http://127.0.0.1:${port}`;
  await until("WebKitWebDriver to listen", () => command("GET", `${server}/status`).catch(() => undefined));
  return {
    newDriver: () => openSession(server, viewport),
    stop: () => driver.stop().then(display.stop),
  };
}
