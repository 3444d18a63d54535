"""Sessions create ephemeral and sequential znodes, and end."""
from lib.evidence import happened
from lib.faults import crash
from lib.inputs import large
from lib.staged import check_stage
from lib.znodes import Caller, describe, expect, expect_announced, field, start_server
from sim import heal, random, scenario, sleep, uniform


async def lists(name, caller, path, children, context):
    expect(name, await caller.call("get_children", path), context, children=sorted(children))


@scenario("A worker registers and falls silent", checks=["gone-with-session", "others-kept"], seeds=1)
async def silent_worker():
    dead, live = await start_server().open_session(), await Caller().open_session()
    await live.call("create", "/workers")
    for worker in (dead, live):
        op = await worker.call("create", f"/workers/{worker.name}", data="ready", ephemeral=True)
        expect("gone-with-session", op, path=f"/workers/{worker.name}")
    await sleep(600)
    expect("gone-with-session", await live.call("get_data", "/workers/c1"), "c1's session was still open.", data="ready")
    await sleep(600)
    expect("others-kept", await live.call("exists", "/workers/c2"), "c2's session was still open.", version=0)
    await lists("gone-with-session", live, "/workers", ["c2"], "c1's session had expired.")
    expect_announced("gone-with-session", "NodeDeleted", "/workers/c1")
    op = await dead.call("create", "/workers/c1", ephemeral=True)
    expect("gone-with-session", op, "c1's session had expired.", "SessionExpired")
    happened(operations=8)


@scenario("Two sessions want the same paths", checks=["gone-with-session", "others-kept", "parent-checked"], seeds=1)
async def same_paths():
    old, new = await start_server().open_session(), await Caller().open_session()
    await old.call("create", "/settings")
    for path in ["/a", "/b", "/settings/c", "/moved", "/reused"]:
        await old.call("create", path, ephemeral=True)
    for flags in [{}, {"ephemeral": True}, {"sequential": True}]:
        op = await old.call("create", "/a/child", **flags)
        expect("parent-checked", op, "/a was ephemeral.", "NoChildrenForEphemerals")
        expect("parent-checked", await old.call("create", "/none/child", **flags), "/none didn't exist.", "NoNode")
    await lists("parent-checked", old, "/a", [], "n1 had refused all children of /a.")
    await new.call("create", "/taken", ephemeral=True)
    for path in ["/taken", "/settings"]:
        expect("others-kept", await old.call("create", path, ephemeral=True), f"{path} existed.", "NodeExists")
    for path, ephemeral in [("/moved", True), ("/reused", False)]:
        await new.call("delete", path)
        expect("others-kept", await new.call("create", path, ephemeral=ephemeral), f"c2 had deleted {path}.", path=path)
    await old.call("close_session")
    kept = {
        "/settings": "was persistent", "/taken": "belonged to c2, since n1 had refused c1's create",
        "/moved": "was c2's by then", "/reused": "was persistent by then",
    }
    for path, how in kept.items():
        expect("others-kept", await new.call("exists", path), f"c1's session had ended, but {path} {how}.", version=0)
    await lists("gone-with-session", new, "/", ["moved", "reused", "settings", "taken"], "c1's session had ended.")
    await lists("gone-with-session", new, "/settings", [], "c1's session had ended.")
    happened(operations=25)


async def create_numbered(caller, prefix, number, **flags):
    op = await caller.call("create", prefix, sequential=True, **flags)
    context = f"Children created below {prefix.rsplit('/', 1)[0] or '/'} so far: {number}."
    expect("names-in-order", op, context, path=f"{prefix}{number:010d}")
    return f"{prefix}{number:010d}"


@scenario("Jobs are numbered, and some are deleted", checks=["names-in-order"], seeds=1)
async def numbers():
    caller = await start_server().open_session()
    for path in ["/jobs", "/mail"]:
        await caller.call("create", path)
    await caller.call("delete", await create_numbered(caller, "/jobs/job-", 0))
    await create_numbered(caller, "/jobs/job-", 1)
    await create_numbered(caller, "/mail/job-", 0)
    for _ in range(2):  # The second create is refused, and doesn't count.
        await caller.call("create", "/jobs/job-")
    await create_numbered(caller, "/jobs/job-", 3)
    await create_numbered(caller, "/jobs/urgent-", 4, ephemeral=True)
    await create_numbered(caller, "/top-", 2)
    happened(operations=12)


@scenario("Sessions come and go, and the server crashes", checks=["names-in-order", "gone-with-session", "others-kept"])
async def crashes():
    admin, owners = start_server(uniform(1, 10)), {}
    callers = [await Caller().open_session() for _ in range(3)]
    await admin.call("create", "/jobs")
    for number in range(18):
        caller, ephemeral = callers[number % 3], random.randint(1, 4) > 1
        path = await create_numbered(caller, "/jobs/job-", number, ephemeral=ephemeral)
        owners[path.rsplit("/", 1)[1]] = caller.session if ephemeral else None
        if number % 6 == 5:
            await crash("n1", 50)
            await heal(0)
            caller = random.choice(callers)
            await caller.call("close_session")
            owners = {name: owner for name, owner in owners.items() if owner != caller.session}
            op = await admin.call("get_children", "/jobs")
            context = f"n1 had restarted, and then {caller.name}'s session had ended."
            lost = [name for name in owners if name not in str(field(op, "children"))]
            check_stage("others-kept", not lost, f"{context} {describe(op)} no longer listed {', '.join(lost)}.", op)
            expect("gone-with-session", op, context, children=sorted(owners))
            await caller.open_session()
    happened(kills=3, operations=30)


@scenario("One session owns many znodes", checks=["names-in-order", "gone-with-session"], seeds=1)
async def many_znodes():
    caller, parent, count = await start_server().open_session(), "", large(103)
    for _ in range(4):
        parent += f"/d{random.randint(1, 99)}"
        await caller.call("create", parent)
    for number in range(count):
        await create_numbered(caller, f"{parent}/job-", number, ephemeral=True)
    await caller.call("close_session")
    await caller.open_session()
    await lists("gone-with-session", caller, parent, [], f"A session with {count} ephemeral znodes had ended.")
    await create_numbered(caller, f"{parent}/job-", count)
    happened(operations=100)


@scenario("A parent and its children are deleted and created again", checks=["names-in-order", "others-kept"], seeds=1)
async def created_again():
    caller = start_server()
    for data in [0, "", []]:
        await caller.open_session()
        await caller.call("create", "/jobs", ephemeral=True)
        await caller.call("delete", "/jobs")
        await caller.call("create", "/jobs")
        await caller.call("create", "/jobs/job-0000000001", ephemeral=True)
        for _ in range(2):
            op = await caller.call("create", "/jobs/job-", sequential=True)
            expect("names-in-order", op, "A new /jobs had one child, named job-0000000001.", "NodeExists")
        path = await create_numbered(caller, "/jobs/", 1, data=data, ephemeral=True)
        expect("names-in-order", await caller.call("get_data", path), data=data)
        await caller.call("close_session")
        caller.session = None
        context = "A session had replaced its ephemeral /jobs by a persistent one with ephemeral children, and had ended."
        expect("others-kept", await caller.call("delete", "/jobs"), context)
    happened(operations=30)
