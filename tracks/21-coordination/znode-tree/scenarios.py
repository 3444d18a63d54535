"""Clients create, list and delete znodes. A dict predicts every response."""
from lib.evidence import happened
from lib.faults import crash
from lib.inputs import large, names
from lib.znodes import expect, expect_announced, start_server
from sim import check, heal, random, scenario, uniform, view

CHECKS = ["direct-children", "parent-exists", "existing-data-kept", "only-leaves-deleted"]


def parent_of(path):
    return path.rsplit("/", 1)[0] or "/"


class Tester:
    """Each method sends a request, and compares the response with that of a correct server."""

    def __init__(self, latency=None):
        self.caller, self.tree = start_server(latency), {"/": None}
        self.last_change = ""

    def check_silent(self, name, op, change):
        """A refused request changes nothing, so it must not be announced."""
        announced = (view("n1") or {}).get("announced")
        if op.ok:
            self.last_change = change
        elif change != self.last_change:
            reason = f"n1 refused a {op.request['type']}, but announced {change}."
            check(name, announced != change, reason, witness=op)

    def names(self, path):
        return sorted([other.rsplit("/", 1)[1] for other in self.tree if other != "/" and parent_of(other) == path])

    async def read(self, name, path, context):
        op = await self.caller.call("get_data", path)
        expect(name, op, context, None if path in self.tree else "NoNode", data=self.tree.get(path))

    async def children(self, path):
        op = await self.caller.call("get_children", path)
        expect("direct-children", op, "", None if path in self.tree else "NoNode", children=self.names(path))

    async def create(self, path, data):
        op = await self.caller.call("create", path, data=data)
        self.check_silent("existing-data-kept" if path in self.tree else "parent-exists", op, f"NodeCreated {path}")
        if path in self.tree:
            expect("existing-data-kept", op, f"{path} existed.", "NodeExists")
            await self.read("existing-data-kept", path, "n1 had refused a second create.")
        elif parent_of(path) not in self.tree:
            expect("parent-exists", op, f"{parent_of(path)} didn't exist.", "NoNode")
            await self.read("parent-exists", path, "n1 had refused the create.")
        else:
            self.tree[path] = data
            expect("parent-exists", op, f"{parent_of(path)} existed.", path=path)
            expect_announced("parent-exists", "NodeCreated", path)

    async def delete(self, path):
        op = await self.caller.call("delete", path)
        self.check_silent("only-leaves-deleted", op, f"NodeDeleted {path}")
        if path not in self.tree:
            expect("only-leaves-deleted", op, f"{path} didn't exist.", "NoNode")
        elif self.names(path):
            expect("only-leaves-deleted", op, f"{path} had the child {self.names(path)[0]}.", "NotEmpty")
        else:
            del self.tree[path]
            expect("only-leaves-deleted", op, f"{path} had no children.")
            expect_announced("only-leaves-deleted", "NodeDeleted", path)
        await self.read("only-leaves-deleted", path, f"The delete had {'succeeded' if op.ok else 'failed'}.")


@scenario("Two applications have similar names", checks=CHECKS[:2], seeds=1)
async def similar_names():
    tester = Tester()
    for path in ["/app", "/app/db", "/apple", "/apple/core"]:
        await tester.create(path, "on")
    await tester.children("/app")
    for path in ["/app/db/port", "/app/app", "/app/app/app", "/apple/app"]:
        await tester.create(path, "on")
    for path in ["/app", "/", "/app/app", "/app/db/port", "/ap"]:
        await tester.children(path)
    happened(operations=14)


@scenario("Some requests must be refused", checks=CHECKS, seeds=1)
async def refusals():
    tester = Tester()
    await tester.children("/")
    for path, data in [("/app/db", 1), ("/app", None), ("/app", 2), ("/", 3), ("/app/db/port", 4), ("/app/db", 5)]:
        await tester.create(path, data)
    for path in ["/apple", "/app/db", "/app/db2"]:
        await tester.create(path, 5)
    for path in ["/app", "/app/db", "/app/db", "/app", "/app/db2", "/app"]:
        await tester.delete(path)
    await tester.create("/app/db", 6)
    await tester.create("/app", 7)
    await tester.children("/app")
    await tester.children("/")
    happened(operations=20)


@scenario("Random requests, and the server crashes twice", checks=CHECKS)
async def random_requests():
    tester = Tester(uniform(1, 20))
    for number in range(50):
        path = "".join([random.choice(["/a", "/ab"]) for _ in range(random.randint(1, 3))])
        if random.randint(1, 3) == 1:
            await tester.delete(path)
        else:
            await tester.create(path, number)
        if number % 20 == 19:
            await crash("n1", 50)
    await heal(50)
    for path in list(tester.tree):
        await tester.children(path)
        await tester.read("existing-data-kept", path, "n1 had restarted.")
    happened(kills=2, operations=50)


@scenario("Znodes come and go, and then a deep one has many children", checks=CHECKS, seeds=1)
async def large_tree():
    tester, path = Tester(), ""
    for name, data in [("b", ""), ("B", []), ("b", False)]:
        for child in ["/a", f"/a/{name}", f"/a/{name}", f"/a/{name}/a", "/a/x/a"]:
            await tester.create(child, data)
        for child in ["/a", f"/a/{name}/a", f"/a/{name}/a", f"/a/{name}", "/a"]:
            await tester.delete(child)
            await tester.children("/a")
    for name in names(12):
        path += f"/{name}"
        await tester.create(path, 0)
    children = [f"{path}/{name}" for name in names(large(103))]
    for child in children:
        await tester.create(child, "on")
    await tester.children(path)
    await tester.create(children[0], "off")
    await tester.delete(path)
    await tester.delete(children[-1])
    happened(operations=100)
