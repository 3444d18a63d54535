"""Teams propose schemas in every mode, and a consumer reads messages of other versions."""
from lib.evidence import happened
from lib.inputs import large
from lib.requests import text
from lib.staged import check_stage
from sim import client, cluster, random, scenario, uniform

CHECKS = ["breaking-change-refused", "safe-change-accepted"]
INT, LONG, DOUBLE, STRING = {"type": "int"}, {"type": "long"}, {"type": "double"}, {"type": "string"}
OPTIONAL, ZERO = {"type": "string", "default": ""}, {"type": "int", "default": 0}
NUMBERS = ["int", "long", "float", "double"]
ORDER = {"id": INT, "item": STRING}


def obstacle(reader, writer):
    """Why the reader can't read the writer's messages, or None."""
    for name, field in reader.items():
        if name not in writer:
            if "default" not in field:
                return f"`{name}` is missing and has no default"
            continue
        wanted, written = field["type"], writer[name]["type"]
        if wanted != written and not (written in NUMBERS and wanted in NUMBERS[NUMBERS.index(written) :]):
            return f"`{name}` is written as {written}, and can't be read as {wanted}"
    return None


def breakage(new, versions, mode):
    for number, old in enumerate(versions, 1):
        if number < len(versions) and "TRANSITIVE" not in mode:
            continue
        if "FORWARD" not in mode and obstacle(new, old):
            return f"the new schema can't read messages of version {number}: {obstacle(new, old)}"
        if "BACKWARD" not in mode and obstacle(old, new):
            return f"version {number} can't read the new messages: {obstacle(old, new)}"
    return None


class Registry:
    def __init__(self):
        cluster(nodes=2, clients=uniform(1, 5))
        self.caller, self.subjects = client(), 0

    async def evolve(self, mode, *steps):
        """Proposes the schemas one after another. Each step has a description and a schema."""
        self.subjects += 1
        versions = []
        for what, schema in steps:
            body = {"type": "register", "subject": f"orders-{self.subjects}", "mode": mode, "schema": schema}
            op, why = await self.caller.call("n1", body, timeout=50), breakage(schema, versions, mode)
            verdict = "accepted" if op.ok else "refused" if op.code == 22 else "didn't respond to"
            said = f"At {op.sent_at:,.0f} ms, in mode {mode}, n1 {verdict} a schema that {what}."
            if why:
                check_stage(CHECKS[0], op.code == 22, f"{said} It must refuse, because {why}.", op)
            else:
                check_stage(CHECKS[1], op.ok, f"{said} It must accept, because this mode allows the change.", op)
                versions.append(schema)


@scenario("Teams change one field at a time", checks=CHECKS, seeds=1)
async def single_changes():
    registry = Registry()
    changes = [
        ("adds the required field `currency`", {**ORDER, "currency": STRING}),
        ("adds `note` with an empty default", {**ORDER, "note": OPTIONAL}),
        ("removes the required field `item`", {"id": INT}),
        ("renames `item` to `product`", {"id": INT, "product": STRING}),
        ("changes `id` from int to long", {**ORDER, "id": LONG}),
        ("changes `item` from string to int, with a default", {**ORDER, "item": ZERO}),
    ]
    for change in changes:
        for mode in ["BACKWARD", "FORWARD", "FULL"]:
            await registry.evolve(mode, ("is the first of its subject", ORDER), change)
    happened(operations=36)


@scenario("Safe steps add up to unsafe ones", checks=CHECKS)
async def histories():
    registry = Registry()
    first, optional = ("is the first of its subject", ORDER), ("gives `note` a default", {**ORDER, "note": OPTIONAL})
    required = ("makes `note` required", {**ORDER, "note": STRING})
    removed, reused = ("removes `note`", ORDER), ("brings `note` back as an int", {**ORDER, "note": ZERO})
    for base in ["BACKWARD", "FORWARD", "FULL"]:
        for mode in [base, f"{base}_TRANSITIVE"]:
            await registry.evolve(mode, first, optional, required)
            await registry.evolve(mode, (first[0], required[1]), optional, removed)
            await registry.evolve(mode, first, optional, removed, reused)
    fields = [INT, LONG, DOUBLE, ZERO, OPTIONAL]
    schemas = [{name: random.choice(fields) for name in random.sample("abc", random.randint(1, 2))} for _ in range(8)]
    mode = random.choice(["BACKWARD", "FORWARD"]) + random.choice(["", "_TRANSITIVE"])
    await registry.evolve(mode, *[(f"has the fields {schema}", schema) for schema in schemas])
    happened(operations=60)


@scenario("A consumer reads older and newer messages", checks=["reads-tolerantly"])
async def consumer():
    caller = Registry().caller
    schema = {"id": INT, "note": OPTIONAL, "count": {"type": "int", "default": 1}}
    whole = {"id": random.randint(1, 99), "note": "gift", "count": 3}
    cases = [
        ("with an unknown field", {**whole, "currency": "EUR"}, whole),
        ("without the two fields that have defaults", {"id": 7}, {"id": 7, "note": "", "count": 1}),
        ("whose numbers are 0", {"id": 0, "count": 0}, {"id": 0, "note": "", "count": 0}),
        ("whose `note` is None", {**whole, "note": None}, {**whole, "note": None}),
        ("without the required `id`", {"note": "gift", "count": 3}, "error 12 (malformed request)"),
    ]
    for what, message, expected in cases:
        op = await caller.call("n2", {"type": "consume", "schema": schema, "message": message}, timeout=50)
        found = op.body["fields"] if op.ok else text(op.body)
        reason = f"At {op.sent_at:,.0f} ms, n2 read a message {what}. The result was {found} (expected: {expected})."
        check_stage("reads-tolerantly", found == expected, reason, op)
    happened(operations=5)


@scenario("Types change, a default is None, and a history is long", checks=[*CHECKS, "reads-tolerantly"])
async def rare_cases():
    registry, first = Registry(), "is the first of its subject"
    for old, new in [(old, new) for old in NUMBERS for new in [*NUMBERS, "string"] if old != new]:
        change = (f"changes `id` from {old} to {new}", {"id": {"type": new}})
        await registry.evolve("BACKWARD", (first, {"id": {"type": old}}), change)
    wide = {f"field-{number}": INT for number in range(large(103))}
    old, new = {**wide, "id": INT}, {**wide, "id": LONG}
    steps = [("has `id` as a long", new), ("equals version 1", old), ("equals version 1", old)]
    await registry.evolve("BACKWARD", (first, old), *steps, ("has no fields", {}), ("equals version 2", new))
    nullable = {"note": {"type": "string", "default": None}}
    await registry.evolve("FULL", (first, ORDER), ("adds `note` with the default None", {**ORDER, **nullable}))
    body, count = {"type": "register", "subject": "long", "mode": "FULL"}, large(103)
    for schema in [ORDER, {**ORDER, "note": ZERO}, *[ORDER] * count]:
        await registry.caller.call("n1", {**body, "schema": schema}, timeout=50)
    op = await registry.caller.call("n1", {**body, "mode": "FULL_TRANSITIVE", "schema": {**ORDER, "note": OPTIONAL}})
    reason = "An early version has `note` as an int. In mode FULL_TRANSITIVE, n1 didn't refuse it as a string."
    check_stage(CHECKS[0], op.code == 22, reason, op)
    op = await registry.caller.call("n2", {"type": "consume", "schema": nullable, "message": {}}, timeout=50)
    reason = f"A message lacked `note`, whose default is None. n2 returned {text(op.body)} (expected: that default)."
    check_stage("reads-tolerantly", op.ok and op.body["fields"] == {"note": None}, reason, op)
    for default in ["", "none"]:
        body = {"type": "consume", "schema": {"id": INT, "note": {**STRING, "default": default}}}
        op = await registry.caller.call("n2", {**body, "message": {"id": None, "Note": "gift"}}, timeout=50)
        expected = {"id": None, "note": default}
        reason = f"A message had None as its `id`, and `Note` for `note`. n2 returned {text(op.body)} (expected: {expected})."
        check_stage("reads-tolerantly", op.ok and op.body["fields"] == expected, reason, op)
    happened(operations=100)
