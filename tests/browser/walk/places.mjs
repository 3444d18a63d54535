// The pages on which a walk starts, and the programs that the walker writes there.
//
// `slot` is the ID under which the page stores the program. `stageMax` is the highest stage that a program may pass,
// and a task counts as one stage.

import { mistakes, program } from "../support/course.mjs";
import { ECHO } from "../support/work.mjs";

const INVARIANTS = `# file: invariants.py
from sim import invariant

@invariant
def few(node):
    assert len(node.seen) < 4, "too many"
`;

const CHAT = `from sim import node, send
seen = []

@node.start
def greet():
    for other in node.ids:
        send(other, {"type": "hello", "hops": 0})

@node.on("hello")
def hello(msg):
    seen.append("é😀")
    print("größe", len(seen))
    if msg["body"]["hops"] < 3:
        send(msg["src"], {"type": "hello", "hops": msg["body"]["hops"] + 1})
`;

const generatorOf = (id) => `from sim import node, reply
seen = []

@node.on("generate")
def generate(msg):
    seen.append(1)
    reply(msg, {"type": "generate_ok", "id": ${id}})
`;

const failing = (name, text) => ({ name, text, stageMax: 0 });

const BROKEN = [failing("a syntax error", "def broken(:\n"), failing("an exception", 'x = {}["é"]\n')];
const LIVE_PROGRAMS = [failing("a chat", CHAT), failing("a chat with invariants", CHAT + INVARIANTS), ...BROKEN];
const GENERATORS = [
  failing("repeated IDs", generatorOf("len(seen) % 3")),
  { name: "a counter in two files", text: `${generatorOf("len(seen)")}# file: extra.py\nx = 1\n`, stageMax: 1 },
  { name: "a rare bug", text: generatorOf('f"{node.id}-{len(seen) % 90}"'), stageMax: 2 },
  { name: "unique IDs with invariants", text: generatorOf('f"{node.id}-{len(seen)}"') + INVARIANTS, stageMax: 2 },
  BROKEN[0],
];

function taskPlace(task, query = "") {
  const solution = { name: "the solution", text: program(task, "solution"), stageMax: 1 };
  const known = mistakes(task).slice(0, 3).map(({ slug, text }) => failing(`the mistake ${slug}`, text));
  return { route: task + query, slot: task, programs: [solution, ...known, ...BROKEN] };
}

const demoPlace = (slug, query = "") => ({ route: `demo/${slug}${query}`, slot: `demos/${slug}`, programs: LIVE_PROGRAMS });
// A game and a lecture have no editor.
const playPlace = (route) => ({ route, slot: "", programs: [] });

export const PLACES = {
  task: taskPlace(ECHO),
  search: taskPlace("05-counters/lost-update"),
  disk: taskPlace("06-elections/persistent-vote"),
  project: { route: "projects/unique-ids?stage=2", slot: "projects/unique-ids", programs: GENERATORS },
  demo: demoPlace("raft-election"),
  slider: demoPlace("quorums"),
  live: taskPlace("08-store/mvcc", "?program=starter&beside=mistake-half-a-commit"),
  pair: taskPlace("06-elections/persistent-vote", "?program=starter&beside=solution"),
  road: taskPlace("06-elections/request-vote", "?road=short"),
  "road-demo": demoPlace("gossip", "?road=short"),
  puzzle: playPlace("demo/charged-twice"),
  challenge: playPlace("demo/big-sale?road=system-design"),
  lecture: playPlace("lecture?items=raft-log:1-2,lost-booking,big-sale"),
  sandbox: { route: "sandbox?start=own", slot: "demos/sandbox", programs: LIVE_PROGRAMS },
};
