"""Tables with chosen and with random key ranges are merged down the levels."""
import json

from lib.brokers import field
from lib.evidence import happened
from lib.inputs import names
from lib.requests import describe, text
from lib.staged import check_stage, failed
from lib.storage import start_store
from sim import disks, fault, figure, heal, random, scenario, sleep, start

ALL = ["right-tables", "newest-value", "few-searches", "no-overlap"]
LETTERS = "abcdefghijklmnopqrstuvwxyz"


def level_of(number):
    """The tables of a level, from the manifest."""
    tables = json.loads(disks.files("n1").get("manifest", "[]"))
    return sorted([table for table in tables if table["level"] == number], key=lambda table: table["first"])


def ranges(tables):
    return ", ".join(f"{table['first']}-{table['last']}" for table in tables) or "no table"


def below(tables, lower):
    first, last = min(table["first"] for table in tables), max(table["last"] for table in tables)
    return [table for table in lower if table["first"] <= last and first <= table["last"]]


class Tree:
    def __init__(self):
        self.caller, self.values, self.count, self.merges = start_store("newest-value").caller, {}, 0, []

    async def call(self, type, **fields):
        op = await self.caller.call("n1", {"type": type, **fields}, timeout=1000)
        check_stage("newest-value", op.ok, f"{describe(op)} got {text(op.body)} (expected: a success).", op)
        return op

    async def load(self, level, *tables):
        """Loads one table for each text of keys. A later table has higher values."""
        for keys in tables:
            self.count += 1
            await self.call("load", level=level, entries=[[key, self.count] for key in keys])
            self.values.update({key: self.count for key in keys})

    async def compact(self):
        """Asks for one compaction, and judges it. Returns whether a level was full."""
        level = 1 if len(level_of(1)) > 3 else 0
        upper, lower, op = level_of(level), level_of(level + 1), await self.call("compact")
        if not field(op, "merged"):
            return False
        after = level_of(level + 1)
        left = level_of(level) + after
        chosen, added = [table for table in upper if table not in left], [table for table in lower if table not in left]
        context = f"Level {level} had {ranges(upper)}, and level {level + 1} had {ranges(lower)}. "
        context += f"The compaction took {ranges(chosen)} from level {level}"
        if level == 0:
            check_stage("right-tables", chosen == upper, f"{context} (expected: all its tables).", op)
        else:
            least = min(len(below([table], lower)) for table in upper)
            best = [table for table in upper if len(below([table], lower)) == least]
            reason = f"{context} (expected: one table with the fewest overlapping tables, such as {ranges(best[:1])})."
            check_stage("right-tables", len(chosen) == 1 and chosen[0] in best, reason, op)
        context += f", and {ranges(added)} from level {level + 1}"
        apart = all(one["last"] < other["first"] for one, other in zip(after, after[1:]))
        check_stage("no-overlap", apart, f"{context}. Now level {level + 1} has overlapping tables: {ranges(after)}.", op)
        expected = below(chosen, lower) if chosen else []
        check_stage("right-tables", added == expected, f"{context} (expected: {ranges(expected)}).", op)
        self.merges.append(len(chosen + added))
        return not failed

    async def verify(self, keys, context):
        tables = level_of(0) + level_of(1) + level_of(2)
        for key in keys:
            op, allowed = await self.call("get", key=key), below([{"first": key, "last": key}], tables)
            searched, names = field(op, "searched", []), ranges(allowed).split(", ")
            reason = f"{context} {describe(op)} got {text(op.body)}. These tables can have the key: {ranges(allowed)}."
            right = field(op, "value") == self.values.get(key)
            check_stage("newest-value", right, f"{reason} Its newest value is {self.values.get(key)}.", op)
            check_stage("few-searches", all(searched.count(name) <= names.count(name) for name in searched), reason, op)


@scenario("New tables lie between older ones", checks=ALL, seeds=1)
async def small_merge():
    tree = Tree()
    await tree.load(1, "ac", "fg", "jl")
    await tree.load(0, "df", "p", "pr")
    await tree.compact()
    await tree.verify("adfgjpz", "Level 0 had been merged into level 1.")
    happened(operations=10)


@scenario("Ranges share only their first or last key", checks=ALL, seeds=1)
async def boundaries():
    tree = Tree()
    await tree.load(2, "ad", "gk", "mx")
    await tree.load(1, "bd", "hi", "pt")
    await tree.load(0, "gh", "gp", "dgk")
    await tree.verify("abcdghikmpqtxz", "Keys were in several tables and levels.")
    merge = start(tree.compact())
    await sleep(5)
    await tree.verify("c", "A compaction was running.")
    await merge
    await tree.verify("bdghkpt", "Level 0 had been merged into level 1.")
    happened(operations=20)


@scenario("Level 1 is full, and its tables differ in cost", checks=ALL, seeds=1)
async def cheapest():
    tree = Tree()
    await tree.load(2, "ab", "cd", "ef", "gh", "ik", "no", "pq", "st")
    await tree.load(1, "ae", "fg", "jm", "op", "uz")
    for _ in range(2):
        await tree.compact()
    await tree.verify("afijkmuz", "Two tables of level 1 had been merged into level 2.")
    happened(operations=20)


@scenario("Random tables, and a crash during a compaction", checks=ALL)
async def random_tables():
    tree = Tree()
    for number in range(12):
        at = random.randint(0, 19)
        await tree.load(0, sorted(random.sample(LETTERS[at:at + 7], random.randint(2, 4))))
        if number == 5:
            start(tree.caller.call("n1", {"type": "compact"}, timeout=50))
            await sleep(random.randint(5, 45))
            fault.kill("n1")
            await heal(50)
        while await tree.compact():
            pass
        await tree.verify(random.sample(LETTERS, 2), f"n1 had loaded table {number + 1} of 12, and compacted its levels.")
    if tree.merges and not failed:
        figure("largest merge", max(tree.merges), "tables")
    happened(operations=30, kills=1)


@scenario("Many tables have longer keys", checks=ALL, seeds=1)
async def many_tables():
    tree, keys = Tree(), sorted(names(26, "user"))
    await tree.load(2, *[[key] for key in keys[:12]])
    await tree.load(0, *[[keys[at], keys[-1 - at]] for at in range(1, 13)])
    await tree.verify([keys[0], keys[1], keys[11], keys[12] + "+"], "Level 0 had 12 overlapping tables.")
    await tree.load(0, *[[keys[0], keys[-1]]] * 5)
    await tree.verify(keys[1:3], "Level 0 had 17 overlapping tables.")
    await tree.load(0, [keys[20]], [keys[5], keys[-1]], ["", keys[1]])
    for _ in range(2):
        merge = start(tree.compact())
        await sleep(1)
        await tree.verify([keys[20], keys[5], keys[1], ""], "A compaction was running.")
        await merge
    await tree.verify(random.sample(keys, 4), "n1 had run two compactions.")
    happened(operations=30)
