"""A client lets the nodes split pairs into partitions, and merge the partitions again."""
from lib.evidence import happened
from lib.faults import crash
from lib.inputs import large, names
from lib.requests import text
from lib.staged import check_stage
from sim import client, cluster, disks, gather, heal, net, random, scenario, trace, uniform

CHECKS = ["one-partition-per-key", "sorted-keys", "all-values-kept"]


def start_nodes():
    cluster(nodes=3, latency=uniform(1, 20))
    disks.rules(crash="lost")
    return client()


def is_entry(item, value_type):
    return isinstance(item, list) and len(item) == 2 and isinstance(item[0], str) and isinstance(item[1], value_type)


def entries(op, field, value_type, what):
    """The `[key, value]` entries of a response."""
    found = op.body.get(field) if op.ok else None
    is_valid = isinstance(found, list) and all([is_entry(each, value_type) for each in found])
    reason = f"{op.node} responded to {op.request['type']} for partition {op.request['partition']} with "
    reason += f"{text(op.body)[:200]}."
    check_stage("all-values-kept", is_valid, f"{reason} Expected: a list of {what}.", op)
    return found if is_valid else []


def check_order(keys, strict, where, op):
    wrong = [(a, b) for a, b in zip(keys, keys[1:]) if a > b or (strict and a == b)]
    reason = f"In {where}, `{wrong[0][1]}` follows `{wrong[0][0]}`." if wrong else ""
    check_stage("sorted-keys", not wrong, f"{reason} Expected: {'each key once, ' if strict else ''}sorted by key.", op)


def check_pairs(found, expected, where, witness):
    found, expected = sorted(found, key=str), sorted(expected, key=str)
    reason = ""
    if found != expected:
        key = next(pair[0] for pair in expected + found if found.count(pair) != expected.count(pair))
        values = [[value for other, value in pairs if other == key] for pairs in (found, expected)]
        reason = f"In {where}, `{key}` has the values {values[0]} (expected: {values[1]})."
        if len(values[1]) > 20 and len(values[0]) != len(values[1]):
            reason = f"In {where}, `{key}` has {len(values[0])} values (expected: {len(values[1])})."
    check_stage("all-values-kept", found == expected, reason, witness)


async def split(caller, node, task, pairs, places):
    """Runs a map task, and returns its four runs. `places` remembers where each key went first."""
    op = await caller.call(node, {"type": "split", "task": task, "pairs": pairs}, timeout=100)
    reason = f"{node} got {len(pairs)} pairs to split at {op.sent_at:,.0f} ms, and {op.client} got {text(op.body)} (expected: split_ok)."
    check_stage("all-values-kept", op.ok, reason, op)
    requests = [{"type": "fetch", "task": task, "partition": number} for number in range(4)]
    ops = [await caller.call(node, request, timeout=100) for request in requests]
    runs = [entries(op, "pairs", int, "[key, value]") for op in ops]
    for number, run in enumerate(runs):
        for key, _ in run:
            first = places.setdefault(key, (number, ops[number]))
            if first[0] != number:
                reason = f"{first[1].node} put `{key}` into partition {first[0]}, "
                reason += f"but {node} put it into partition {number} "
                reason += f"at {ops[number].sent_at:,.0f} ms. So two reducers each get a part of its values."
                check_stage("one-partition-per-key", False, reason, [first[1], ops[number]])
    check_stage("one-partition-per-key", True, "", None)
    check_pairs([pair for run in runs for pair in run], pairs, f"{node}'s output of {task}", ops)
    for number, run in enumerate(runs):
        check_order([key for key, _ in run], False, f"{node}'s run for partition {number}", ops[number])
    return runs


async def merge(caller, number, locations, outputs):
    request = {"type": "merge", "partition": number, "locations": locations}
    op = await caller.call(f"n{number % 3 + 1}", request, timeout=400)
    if op.code == 11:  # A fetch failed three times.
        await heal(0)
        op = await caller.call(op.node, request, timeout=400)
    groups, where = entries(op, "groups", list, "[key, values]"), f"{op.node}'s merge of partition {number}"
    check_order([key for key, _ in groups], True, where, op)
    found = [[key, value] for key, values in groups for value in values]
    check_pairs(found, [pair for runs in outputs for pair in runs[number]], where, op)


@scenario("Three mappers have the same keys", checks=CHECKS)
async def same_keys():
    caller, places, outputs, locations = start_nodes(), {}, [], {}
    keys = ["tea", "rice", "jam", "salt", "oil", "Tea", "teapot", "café", "egg", "fig", "nut", "ham"]
    for number, chosen in enumerate([sorted(keys), sorted(keys + keys[:4]), keys[:8], []]):
        task, node = f"map-{number}", f"n{number % 3 + 1}"
        locations[task] = node
        outputs.append(await split(caller, node, task, [[key, len(key) - 3] for key in chosen], places))
    await gather(*[merge(caller, number, locations, outputs) for number in range(4)])
    await merge(caller, 0, {"map-3": "n1"}, outputs[3:])
    happened(operations=20)


@scenario("All keys look alike", checks=CHECKS + ["even-partitions"])
async def similar_keys():
    caller = start_nodes()
    pairs = [[f"/item/{number}0.html", 1] for number in random.sample(range(1000, 9999), 320)]
    runs = await split(caller, "n1", "map-0", pairs, {})
    # A good hash gives 80 keys to a partition, plus or minus six standard deviations: 6 * sqrt(320 * 1/4 * 3/4) = 47.
    sizes = [len(run) for run in runs]
    reason = f"n1 split 320 keys such as /item/12340.html into partitions of {sizes} keys (expected: 33 to 127 each)."
    check_stage("even-partitions", all([33 <= size <= 127 for size in sizes]), reason, trace.messages(type="fetch_ok"))
    happened(operations=5)


@scenario("A mapper restarts, and messages are lost", checks=CHECKS)
async def restart():
    caller, places, outputs = start_nodes(), {}, []
    locations = {"map-0": "n1", "map-1": "n2", "map-2": "n2", "map-3": "n3"}
    for task, node in locations.items():
        if task == "map-2":
            await crash("n2", 20)
        pairs = [[f"user-{random.randint(1, 25)}", random.randint(0, 3)] for _ in range(20)]
        outputs.append(await split(caller, node, task, pairs, places))
    net.loss(1, 10)
    await gather(crash("n2", 0), *[merge(caller, number, locations, outputs) for number in (0, 2, 3)])
    await heal(10)
    await merge(caller, 1, locations, outputs)
    happened(kills=2, operations=20)


@scenario("Keys are frequent, empty or long, and there are many runs", checks=CHECKS + ["even-partitions"], seeds=1)
async def long_runs():
    caller, keys = start_nodes(), names(large(480))
    pairs = [[key, random.randint(-9, 9)] for key in keys + [""] + keys[:1] * large()]
    runs = await split(caller, "n1", "map-0", pairs, {})
    await merge(caller, runs.index(max(runs, key=len)), {"map-0": "n1"}, [runs])
    urls = [["/shop" * 55 + f"/{name}?" + "a=1&" * 20, 2**40] for name in keys[:160]]
    sizes = [len(run) for run in await split(caller, "n1", "map-1", urls, {})]
    # Six standard deviations are 6 * sqrt(160 * 1/4 * 3/4) = 33.
    reason = f"n1 split 160 long URLs that differ only in the middle into partitions of {sizes} keys (expected: 7 to 73 each)."
    check_stage("even-partitions", 7 <= min(sizes) and max(sizes) <= 73, reason, trace.messages(type="fetch_ok")[-4:])
    pairs, locations = [["tea", 1]] * 62, {f"map-{number}": "n1" for number in range(2, 19)}
    for task in list(locations)[1:]:
        await caller.call("n1", {"type": "split", "task": task, "pairs": pairs}, timeout=100)
    runs = await split(caller, "n1", "map-2", pairs, {})
    await merge(caller, runs.index(max(runs, key=len)), locations, [runs] * len(locations))
    happened(operations=6)


@scenario("Keys are empty or nearly equal, and every partition is merged", checks=CHECKS)
async def unusual_keys():
    caller, places, outputs = start_nodes(), {}, []
    keys = ["", " ", "0", "00", "9", "10", "None", "茶", "é", "e", "tea", "tea ", " tea", "Tea", "TEA", "tEa", "teA", "a\tb"]
    locations = {"map-0": "n1", "map-1": "n2", "map-2": "n3"}
    for (task, node), chosen in zip(locations.items(), [[""], keys * 2, random.sample(keys, 9)]):
        pairs = [[key, random.randint(-1, 1)] for key in random.sample(chosen, len(chosen))]
        outputs.append(await split(caller, node, task, pairs, places))
    for number in range(4):
        await merge(caller, number, locations, outputs)
        await merge(caller, number, {"map-0": "n1"}, outputs[:1])
    happened(operations=20)
