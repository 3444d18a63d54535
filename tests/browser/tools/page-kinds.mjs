// Lists every kind of page, with a way to open an example. `site/page-kinds.test.mjs` fails if a kind has no row.

import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { deflateSync } from "node:zlib";
import { program, run } from "../support/course.mjs";
import { choose } from "../support/files.mjs";
import { temporaryFolder } from "../support/folders.mjs";
import { root } from "../support/paths.mjs";
import { netsplit } from "../support/program.mjs";
import { RAFT, SANDBOX, part, settled } from "../support/session.mjs";

const ECHO = "01-messages/echo";
const FENCING = "#/06-elections/fencing-token?program=solution";
const OWN_DEMO = deflateSync(readFileSync(`${root}www/posts/raft.toml`)).toString("base64url");

const htmlFiles = (folder) => readdirSync(root + folder).filter((name) => name.endsWith(".html"));
const posts = htmlFiles("www/posts").map((name) => `posts/${name}`);

async function fillAssignment(page) {
  await page.getByLabel("Title").fill("Lab 1");
  await page.locator(`input[value="${ECHO}"]`).check();
}

async function openAssignment(page) {
  await fillAssignment(page);
  await page.goto(await part(page, "snippet").innerText());
  await page.getByLabel("Your name").fill("Ada");
}

async function gradeClass(page) {
  const folder = temporaryFolder({ "ada.py": program(ECHO, "solution"), "ben.py": program(ECHO, "starter") });
  await page.locator(`input[value="${ECHO}"]`).check();
  await choose(page, "Choose files", readdirSync(folder).map((name) => join(folder, name)));
  await page.getByRole("heading", { name: "Graded 2 hand-in" }).waitFor();
}

async function openFinishedRun(page) {
  const folder = temporaryFolder();
  const words = "test -w echo --node-count 1 --time-limit 1 --open --bin".split(" ");
  const { status, stderr } = netsplit(folder, ...words, process.execPath, "--", `${root}teaching/publish/starts/javascript/main.mjs`);
  if (status !== 0) throw new Error(stderr);
  await page.goto(pathToFileURL(join(folder, "netsplit-run.html")).href);
  await part(page, "arena").waitFor();
}

// If the page found the site's list of files, it would hand over to the app.
async function openErrorPage(page) {
  await page.route("**/files.json", (route) => route.abort());
  await page.goto(new URL("/404.html", page.url()).href);
}

/**
 * `shows` is a variant of one of the app's enums, or a static file. `prepare` goes on from the `address`.
 * @type {{ name: string, shows: string, address: string, prepare?: (page: object) => Promise<unknown> }[]}
 */
export const PAGE_KINDS = [
  { name: "home", shows: "Route::Home", address: "#/" },
  { name: "challenges", shows: "Route::Challenges", address: "#/challenges" },
  { name: "challenge", shows: "Route::Demo", address: "#/demo/big-sale" },
  { name: "puzzles", shows: "Route::Puzzles", address: "#/puzzles" },
  { name: "puzzle", shows: "Route::Demo", address: "#/demo/forgotten-vote" },
  { name: "course", shows: "Route::Course", address: "#/course" },
  { name: "path", shows: "Route::Path", address: "#/course/system-design" },
  { name: "search", shows: "Route::Search", address: "#/search?q=quorum" },
  { name: "track", shows: "Route::Track", address: "#/03-gossip" },
  { name: "projects", shows: "Route::Projects", address: "#/projects" },
  { name: "incidents", shows: "Route::Track", address: "#/incidents" },
  { name: "bugs", shows: "Route::Track", address: "#/bugs" },
  { name: "demos", shows: "Route::Demos", address: "#/demos" },
  { name: "manual", shows: "Route::Manual", address: "#/manual" },
  { name: "chapter", shows: "Route::Chapter", address: "#/manual/node" },
  { name: "glossary", shows: "Route::Glossary", address: "#/glossary" },
  { name: "teach", shows: "Route::Teach", address: "#/teach" },
  { name: "lectures", shows: "Route::Lecture", address: "#/lecture" },
  { name: "lecture-outline", shows: "Route::Lecture", address: "#/lecture?name=consensus&view=outline" },
  { name: "assign", shows: "Route::Assign", address: "#/assign", prepare: fillAssignment },
  { name: "assignment-and-hand-in", shows: "Route::Assignment", address: "#/assign", prepare: openAssignment },
  { name: "grade", shows: "Route::Grade", address: "#/grade", prepare: gradeClass },
  { name: "linearizable", shows: "Route::Linearizable", address: "#/linearizable" },
  ...posts.map((path) => ({ name: path.replace("s/", "-").replace(".html", ""), shows: path, address: path })),
  { name: "demo-editor", shows: "Route::MakeDemo", address: "#/make" },
  { name: "sandbox", shows: "Route::Sandbox", address: "#/sandbox" },
  { name: "ready-cluster", shows: "Route::Sandbox", address: "#/sandbox?cluster=load-balancer", prepare: settled },
  { name: "sandbox-with-cluster", shows: "Route::Sandbox", address: SANDBOX, prepare: settled },
  { name: "task", shows: "Route::Task", address: `#/${ECHO}` },
  { name: "task-after-run", shows: "Route::Task", address: "#/03-gossip/flood", prepare: run },
  { name: "project", shows: "Route::Task", address: "#/projects/broadcast" },
  { name: "run", shows: "Route::Task", address: FENCING, prepare: settled },
  { name: "pair", shows: "Route::Task", address: `${FENCING}&beside=mistake-token-not-compared`, prepare: settled },
  { name: "finished-run", shows: "Route::FinishedRun", address: "#/run", prepare: openFinishedRun },
  { name: "demo", shows: "Route::Demo", address: `${RAFT}?step=2` },
  { name: "shared-demo", shows: "Route::SharedDemo", address: `#/demo?file=1${OWN_DEMO}` },
  { name: "presenter", shows: "HostChrome::Presenter", address: `${RAFT}?step=2&view=present` },
  { name: "embed", shows: "EmbedControls::Steps", address: `${RAFT}?step=2&view=embed` },
  { name: "embed-full", shows: "EmbedControls::Full", address: `${RAFT}?step=2&view=embed&controls=full` },
  { name: "embed-bare", shows: "EmbedControls::None", address: `${RAFT}?step=2&view=embed&controls=none` },
  { name: "embed-figure", shows: "EmbedControls::Figure", address: `${RAFT}?view=embed&controls=play` },
  { name: "embed-task", shows: "HostChrome::Embed", address: `#/${ECHO}?view=embed` },
  { name: "not-found", shows: "Route::NotFound", address: "#/no/such/page" },
  { name: "not-found-on-host", shows: "404.html", address: "#/manual", prepare: openErrorPage },
];

function variantsOf(name, file) {
  const [body] = readFileSync(`${root}playground-ui/src/${file}`, "utf8").match(new RegExp(`^pub enum ${name} \\{$.*?^\\}`, "ms"));
  return [...body.matchAll(/^ {4}([A-Z]\w*)/gm)].map(([, variant]) => `${name}::${variant}`);
}

/** Returns all that the rows must show, as the sources have it. The routes stand for the start page and for the hosts that they choose. */
export function kindsInSources() {
  const views = [...variantsOf("HostChrome", "host.rs"), ...variantsOf("EmbedControls", "address/embed.rs")];
  const kinds = [...variantsOf("Route", "address/route.rs"), ...views, ...htmlFiles("www"), ...posts];
  return kinds.filter((kind) => !["index.html", "HostChrome::Site", "HostChrome::Editor"].includes(kind));
}
