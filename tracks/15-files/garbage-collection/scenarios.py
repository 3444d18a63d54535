"""Two chunk servers hold every chunk. They send heartbeats at chosen moments, and delete what the master names."""
from lib.evidence import happened
from lib.faults import crash
from lib.inputs import large, names
from lib.requests import describe, text
from lib.staged import check_stage
from lib.walks import take_steps, walk_hunt
from sim import client, clock, cluster, constant, disks, heal, net, now, random, scenario, sleep, trace, uniform

CHECKS = ["live-chunks-kept", "undelete-works", "garbage-removed"]


class Files:
    def __init__(self):
        cluster(nodes=1, clients=uniform(1, 3))
        disks.rules(sync_ms=1, crash="lost")
        self.user, self.servers = client("user"), {name: client(name) for name in ["s1", "s2"]}
        self.held = {name: [] for name in self.servers}

    async def call(self, type, path, **fields):
        return await self.user.call("n1", {"type": type, "path": path, **fields}, timeout=100)

    async def upload(self, path, chunks, finish=True):
        await self.call("begin_upload", path, chunks=chunks)
        for held in self.held.values():
            held.extend(chunks)
        if finish:
            await self.call("finish_upload", path)

    async def heartbeat(self, context, orphans=(), servers=("s1", "s2"), lost=False):
        for name in servers:
            op = await self.servers[name].call("n1", {"type": "heartbeat", "chunks": self.held[name]}, timeout=100)
            got = op.body["garbage"] if op.ok and isinstance(op.body.get("garbage"), list) else None
            expected = [chunk for chunk in self.held[name] if chunk in orphans]
            reason = f"{context} {describe(op)} got {text(op.body)}. Expected: garbage {expected}."
            check_stage("live-chunks-kept", all(c in orphans for c in got or []), reason, op)
            check_stage("garbage-removed", got is not None and all(c in got for c in expected), reason, op)
            if not lost:
                self.held[name] = [chunk for chunk in self.held[name] if chunk not in expected]

    async def expect(self, type, path, context, chunks=None, code=None):
        op = await self.call(type, path)
        expected = text({"type": "error", "code": code}) if code else f"the chunks {chunks}"
        right = op.code == code and (code is not None or op.body.get("chunks") == chunks)
        check_stage("undelete-works", right, f"{context} {describe(op)} got {text(op.body)}. Expected: {expected}.", op)


@scenario("A file is deleted by mistake", checks=CHECKS, seeds=1)
async def mistake():
    fs = Files()
    await fs.upload("/report", ["k1", "k2"])
    await fs.call("delete", "/report")
    await fs.heartbeat("/report had just been deleted, and could still be restored.")
    await fs.expect("open", "/report", "The file was in the trash.", code=20)
    await fs.expect("undelete", "/report", "The file was in the trash.", ["k1", "k2"])
    await sleep(1050)
    await fs.heartbeat("/report had been restored.")
    happened(operations=8)


@scenario("The same path is deleted twice", checks=CHECKS, seeds=1)
async def same_path():
    fs = Files()
    for path, chunks in [("/log", ["k1"]), ("/log", ["k2"]), ("/empty", [])]:
        await fs.upload(path, chunks)
        await fs.call("delete", path)
    await fs.heartbeat("Two files with the path /log were in the trash.")
    await fs.expect("undelete", "/other", "This path never existed.", code=20)
    await fs.expect("undelete", "/log", "The path had been deleted with k1, and then with k2.", ["k2"])
    await fs.expect("undelete", "/log", "The path was in use again.", code=21)
    await fs.expect("undelete", "/empty", "An empty file was in the trash.", [])
    await fs.expect("undelete", "/empty", "The path was in use, and no longer in the trash.", code=21)
    await fs.heartbeat("The newer /log had been restored, and the older one was still in the trash.")
    await fs.upload("/log", ["k3"], finish=False)
    await fs.heartbeat("The path /log was in `files` with k2, in `uploads` with k3, and in `trash` with k1.")
    await fs.call("delete", "/log")
    await fs.expect("undelete", "/log", "The path was in `uploads` and in `trash`, but not in `files`.", ["k2"])
    await fs.call("finish_upload", "/log")
    await fs.heartbeat("An upload had replaced the restored /log.", ["k2"])
    await sleep(1000)
    await fs.heartbeat("The older /log had been in the trash for over 1,000 ms.", ["k1"])
    happened(operations=20)


@scenario("Files expire while a server is down and the wall clock jumps", checks=CHECKS)
async def expiry():
    fs = Files()
    for path, chunk in [("/a", "k1"), ("/b", "k2"), ("/c", "k3"), ("/d", "k4")]:
        await fs.upload(path, [chunk])
    await sleep(random.randint(100, 300))
    await fs.call("delete", "/a")
    deleted_at = now()
    await fs.call("delete", "/b")
    await sleep(300)
    await fs.call("delete", "/c")
    clock.jump("n1", 3600000)
    await sleep(deleted_at + 975 - now())
    await fs.heartbeat("/a had been deleted 975 ms before, and n1's wall clock had jumped by an hour.", [], ["s1"])
    await sleep(40)
    context = "/a and /b had been in the trash for over 1,000 ms, and /c for 700 ms."
    await fs.heartbeat(context, ["k1", "k2"], ["s1"], lost=True)
    await fs.heartbeat(f"{context} The last response to s1 was lost.", ["k1", "k2"], ["s1"])
    await fs.expect("undelete", "/a", "The file had expired.", code=20)
    await fs.expect("undelete", "/c", "The file had been in the trash for 700 ms.", ["k3"])
    await heal(100)
    await fs.heartbeat("s2 had been down when /a and /b expired.", ["k1", "k2"], ["s2"])
    happened(operations=15)


@scenario("Uploads, a snapshot, and a restart of the master", checks=["live-chunks-kept", "garbage-removed"])
async def references():
    fs = Files()
    await fs.upload("/video", ["k1", "k2"], finish=False)
    await fs.upload("/broken", ["k3"], finish=False)
    await fs.heartbeat("Two uploads were under way.")
    await fs.call("finish_upload", "/video")
    await fs.call("abort_upload", "/broken")
    await fs.heartbeat("The upload of k3 had been aborted.", ["k3"], ["s1"])
    await fs.call("snapshot", "/video", to="/backup")
    await fs.call("delete", "/video")
    await sleep(1010)
    await fs.heartbeat("/video had expired, but its snapshot /backup has the same chunks.", [], ["s1"])
    await fs.call("delete", "/backup")
    await crash("n1", random.randint(10, 100))
    await fs.heartbeat("n1 had just restarted, and was still in safe mode.", [], ["s1"])
    await heal(300)
    await fs.heartbeat("n1 had restarted. /backup was in the trash, and k3 was left from an aborted upload.", ["k3"])
    await sleep(1000)
    await fs.heartbeat("Both /video and its snapshot had expired.", ["k1", "k2"])
    happened(kills=1)


@scenario("A hundred files are deleted, and a large upload is aborted", checks=CHECKS, seeds=1)
async def full_trash():
    fs, paths, orphans = Files(), names(101, "/"), names(large(), "part")
    net.client_latency(constant(0))
    await fs.upload("/kept", ["k1"])
    await fs.upload("/first", ["k2"])
    for path in paths:
        await fs.call("snapshot", "/first", to=path)
    for later in [[], paths]:
        for path in ["/first"] + later:
            await fs.call("delete", path)
        await fs.expect("undelete", "/first", "The file had been deleted less than 1,000 ms before.", ["k2"])
    await fs.upload("/broken", orphans, finish=False)
    await fs.call("abort_upload", "/broken")
    await fs.heartbeat(f"An upload of {len(orphans)} chunks had been aborted.", orphans, ["s1"])
    await fs.call("delete", "/first")
    await sleep(1010)
    await fs.heartbeat("All files with the chunk k2 had expired together.", ["k2"], ["s1"])
    happened(operations=200)


@scenario("Similar paths are deleted and restored again and again", checks=CHECKS, seeds=1)
async def repeats():
    fs, paths = Files(), ["/log", "/log/1", "/Log", "/log1"]
    await fs.upload("/slow", ["k100"], finish=False)
    for _ in range(2):
        for number in range(13):
            await fs.upload("/log", [f"k{number}"])
            await fs.call("delete", "/log")
        await fs.heartbeat("Files with the path /log were in the trash, and an upload of k100 was under way.")
        for path in paths[1:]:
            await fs.upload(path, [f"k1{path}"])
            await fs.call("delete", path)
        for expired in [0, 12, 0]:
            await sleep(600)
            context = "The newest files had last been deleted about 600 ms before."
            context += " Older ones had expired." if expired else ""
            await fs.heartbeat(context, [f"k{number}" for number in range(expired)])
            for path in paths:
                await fs.expect("undelete", path, context, ["k12" if path == "/log" else f"k1{path}"])
                await fs.call("delete", path)
        await sleep(120_000)
        await fs.heartbeat("Two minutes later, only the upload of k100 was left.", fs.held["s1"][1:])
    happened(operations=100)


class TrashWalk(Files):
    """A reference model of the master. `chunks` are those of all uploads so far."""

    def __init__(self):
        super().__init__()
        self.files, self.uploads, self.trash, self.chunks = {}, {}, [], []

    async def collect(self):
        # An entry's time is known only to a few ms, so no heartbeat comes close to its end.
        while any([960 < now() - entry["at"] < 1020 for entry in self.trash]):
            await sleep(20)
        self.trash = [entry for entry in self.trash if now() - entry["at"] < 1000]
        trashed = [entry["chunks"] for entry in self.trash]
        used = {chunk for chunks in [*self.files.values(), *self.uploads.values(), *trashed] for chunk in chunks}
        context = f"The files were {self.files}, the uploads {self.uploads}, and the trash had {trashed}."
        orphans = [chunk for chunk in self.chunks if chunk not in used]
        await self.heartbeat(context, orphans, [random.choice(["s1", "s2"])], lost=random.randrange(3) == 0)

    async def change(self):
        # Until a heartbeat comes, the master may or may not keep an expired entry.
        if any([now() - entry["at"] > 960 for entry in self.trash]):
            await self.collect()
        path, other = random.sample(["/a", "/b"], 2)
        kind = random.choice(["upload", "upload", "snapshot", "delete", "delete", "undelete", "undelete"])
        if kind == "undelete":
            await self.undelete(path)
        elif kind == "upload" and path in self.uploads:
            chunks, is_finished = self.uploads.pop(path), random.randrange(4) > 0
            await self.call("finish_upload" if is_finished else "abort_upload", path)
            self.files.update({path: chunks} if is_finished else {})
        elif kind == "upload":
            self.uploads[path] = [f"k{len(self.chunks) + 1}"]
            self.chunks += self.uploads[path]
            await self.upload(path, self.uploads[path], finish=False)
        elif kind == "snapshot" and (await self.call("snapshot", path, to=other)).ok:
            self.files[other] = self.files.get(path, [])
        elif kind == "delete" and (await self.call("delete", path)).ok:
            self.trash.append({"path": path, "chunks": self.files.pop(path, []), "at": now()})

    async def undelete(self, path):
        entries = [entry for entry in self.trash if entry["path"] == path]
        context = f"The files were {self.files}. The trash had {[entry['chunks'] for entry in entries]} for {path}."
        if path in self.files or not entries:
            await self.expect("undelete", path, context, code=21 if path in self.files else 20)
        else:
            self.files[path] = entries[-1]["chunks"]
            self.trash.remove(entries[-1])
            await self.expect("undelete", path, context, self.files[path])

    async def restart(self):
        await self.collect()
        await crash("n1", 10)
        if trace.starts("n1")[-1] == now() and self.chunks:
            await self.heartbeat("n1 had just restarted, and was still in safe mode.", [], ["s1"])
            for entry in self.trash:
                entry["at"] = trace.starts("n1")[-1] + 250
        await sleep(260)


async def walk():
    fs = TrashWalk()
    await take_steps(130, [fs.change] * 12 + [fs.collect] * 4 + [lambda: sleep(random.randint(100, 700)), fs.restart])


walk_hunt("Two paths are uploaded, copied, deleted and restored, with restarts in between", CHECKS, walk)
