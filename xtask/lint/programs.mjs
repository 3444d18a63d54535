// Lists the Python programs of the course and of the library. Given code and a solution share one namespace, so tools must see
// them as one text.

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname } from "node:path";
import { parse } from "smol-toml";

const read = (path) => readFileSync(path, "utf8");
const namesIn = (folder) => (existsSync(folder) ? readdirSync(folder).sort() : []);
const givenPath = (name) => `tracks/${name.replace("/", "/given/")}`;
const pythonIn = (folder) => namesIn(folder).filter((name) => name.endsWith(".py")).map((name) => `${folder}/${name}`);

/** Joins files. `places` has the original file and line of each line of `text`. */
function program(kind, paths) {
  const lines = paths.flatMap((path) => read(path).split("\n").map((text, index) => ({ text, path, line: index + 1 })));
  return { kind, paths, text: lines.map(({ text }) => text).join("\n"), places: lines };
}

/** A demo has its program inside its own file, or in the files of its starter. */
function demoProgram(path) {
  const text = parse(read(path)).program?.code;
  if (text === undefined) return program("source", starterFiles(path));
  const { places } = program("source", [path]);
  const opening = places.findIndex((place) => place.text.startsWith("code = "));
  return { kind: "source", paths: [path], text, places: places.slice(opening + 1) };
}

/** Returns the paths of a task's given files, in the order of loading. */
export function givenFiles(track, folder) {
  const withTrack = (name) => (name.includes("/") ? name : `${track}/${name}`);
  const shared = (parse(read(`${folder}/task.toml`), { integersAsBigInt: "asNeeded" }).given ?? []).map(withTrack).map(givenPath);
  return [...shared, ...pythonIn(`${folder}/given`)];
}

/** Returns the paths of the files that together are a task's solved program. */
const solutionFiles = (track, folder) => [...givenFiles(track, folder), `${folder}/solution.py`].filter(existsSync);

function taskPrograms(track, folder) {
  const isIncident = track === "incidents";
  // The starter of an incident is a whole program.
  const solution = isIncident ? [...givenFiles(track, folder), `${folder}/starter.py`] : solutionFiles(track, folder);
  const id = `${track}/${basename(folder)}`;
  return [
    ...(isIncident ? [program("module", [`${folder}/schedule.py`])] : []),
    program("source", solution),
    program("unfinished", [...solution, `${folder}/starter.py`, ...pythonIn(`${folder}/mistakes`), ...pythonIn(`${folder}/attempts`), ...pythonIn(`tests/data/right_programs/${id}`)]),
    program("scenarios", [`${folder}/scenarios.py`, `tests/data/probes/${id}.py`].filter(existsSync)),
  ];
}

/**
 * The files of a project's solutions are modules. `folders` has the places where their imports are found.
 * @param {string} folder
 */
function projectPrograms(folder) {
  const base = parse(read(`${folder}/project.toml`)).starts_from;
  const modules = ["solution", "second"].flatMap((name) => {
    const folders = [`${folder}/${name}`, ...(base ? [`${dirname(folder)}/${base}/${name}`] : [])];
    return pythonIn(folders[0]).map((path) => ({ ...program("module", [path]), folders }));
  });
  return [...modules, program("scenarios", [`${folder}/scenarios.py`])];
}

/**
 * A demo's starter builds on the given files and tasks that its TOML file lists.
 * @param {string} path
 * @returns {string[]}
 */
function starterFiles(path) {
  const { given = [], starter = given.length === 0 && `${basename(path, ".toml")}.py` } = parse(read(path));
  const filesOf = (name) => (name.endsWith(".py") ? givenPath(name) : solutionFiles(dirname(name), `tracks/${name}`));
  return [...new Set(given.flatMap(filesOf)), ...(starter ? [`${dirname(path)}/${starter}`] : [])];
}

const LIBRARY = ["load/polyfill/library", "load/polyfill/stdlib", "run/record", "inspect"].map((folder) => `sim-wasm/python/src/${folder}`);

/** Declares what a file of the library uses without an import: the names in its annotations, and those from outside. */
function libraryFile(path) {
  const { text, places } = program("library", [path]);
  const isUndefined = (name) => !new RegExp(`^(def |class |from .* import (.* )?)?${name}\\b`, "m").test(text);
  const typing = ["Any", "Awaitable", "Callable", "Coroutine", "Generator", "Iterable", "Iterator", "Sequence"].filter(isUndefined);
  const outside = [...new Set(text.match(/(?<![\w."'])_sim_\w+/g))].filter(isUndefined);
  // The support for edits builds classes at run time, so Pyright can't know their attributes.
  const settings = `# pyright: reportSelfClsParameterName=false, reportAttributeAccessIssue=${!path.startsWith(LIBRARY[0])}`;
  const header = [settings, "import typing as _typing", ...typing.map((name) => `from typing import ${name}`)];
  header.push(...outside.map((name) => `${name}: _typing.Any = _typing.cast(_typing.Any, None)`));
  // The library takes values of any type, and tests them with `hasattr` or by the type's name, which Pyright can't follow.
  const typed = text.replaceAll(/(: |-> )object\b/g, "$1_typing.Any");
  // Here `asyncio` is our own module. A name that Pyright can't find keeps it from using the types of CPython's.
  const body = typed
    .replace(/^import asyncio$/m, "import own_asyncio as asyncio  # pyright: ignore")
    .replace(/^from asyncio (.*)/m, "from own_asyncio $1  # pyright: ignore");
  return { kind: "library", paths: [path], text: [...header, body].join("\n"), places: [...header.map(() => places[0]), ...places] };
}

const SIM_PACKAGE = "teaching/publish/sim";

/** A module is checked outside its package, so its imports need the full name. */
function simModule(path) {
  const module = program("module", [path]);
  const text = module.text.replace(/^from \. /gm, "from publish.sim ").replace(/^from (sim)?\./gm, "from publish.sim.");
  return { ...module, text, folders: ["teaching"] };
}

/** Returns the files of the library, `sim` for CPython, the scenario of `netsplit test`, and the programs of tests. The prefix `library` chooses them. */
function libraryPrograms(prefixes) {
  if (prefixes.length > 0 && !prefixes.includes("library")) return [];
  const paths = LIBRARY.flatMap((folder) => readdirSync(folder, { recursive: true }).map((name) => `${folder}/${name}`));
  const generators = ["tests/cpython", "tests/data/guests", "tests/data/sim", "benches/python", "www/start"].flatMap(pythonIn).map((path) => program("generator", [path]));
  const maelstromTest = program("module", ["netsplit/src/maelstrom/maelstrom_test.py"]);
  const raft = program("module", pythonIn("benches/python/raft"));
  return [...paths.filter((path) => path.endsWith(".py")).sort().map(libraryFile), ...pythonIn(SIM_PACKAGE).map(simModule), maelstromTest, raft, ...generators];
}

const CHALLENGE_MODULES = "tracks/src/challenge/python";

const tracks = namesIn("tracks").filter((name) => existsSync(`tracks/${name}/track.toml`));

/** Each of these folders may have a `lib`. Together they are the package `lib`. */
export const libraryOwners = ["tracks", ...tracks.map((track) => `tracks/${track}`)];

/** Returns the programs whose folder or file starts with one of the prefixes, such as `03-gossip`, `lib/faults` or `demos/paxos`. */
export function programs(prefixes) {
  const isChosen = (path) => prefixes.length === 0 || prefixes.some((prefix) => path.startsWith(`tracks/${prefix}`));
  const tasks = tracks.flatMap((track) =>
    namesIn(`tracks/${track}`)
      .map((name) => `tracks/${track}/${name}`)
      .filter((folder) => isChosen(folder) && existsSync(`${folder}/scenarios.py`))
      .flatMap((folder) => (track === "projects" ? projectPrograms(folder) : taskPrograms(track, folder))),
  );
  // A module or demo can also be named without its track or topic.
  const isNamed = (kind) => (path) => isChosen(path) || isChosen(`tracks/${kind}/${basename(path)}`);
  const modules = libraryOwners.flatMap((owner) => pythonIn(`${owner}/lib`)).filter(isNamed("lib"));
  const demos = readdirSync("tracks/demos", { recursive: true })
    .filter((name) => name.endsWith(".toml"))
    .map((name) => `tracks/demos/${name}`)
    .filter(isNamed("demos"))
    // A challenge, and a demo that starts from a task's run, have no program of their own.
    .filter((path) => !["run", "challenge"].some((field) => field in parse(read(path))));
  const challenges = pythonIn(CHALLENGE_MODULES)
    .filter(isChosen)
    .map((path) => ({ ...program("module", [path]), folders: [CHALLENGE_MODULES] }));
  const others = [...modules.map((path) => program("source", [path])), ...demos.map(demoProgram), ...challenges];
  return [...tasks, ...others, ...libraryPrograms(prefixes)];
}
