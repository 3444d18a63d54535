"""Tables of different sizes are joined. The expected pairs come from two nested loops over all rows."""
from lib.evidence import happened
from lib.inputs import large
from lib.requests import text
from lib.shards import stable_hash
from sim import check, client, cluster, figure, gather, random, scenario, trace, uniform

CHECKS = ["right-pairs", "cheapest-plan"]
COUNTRIES = ["ar", "br", "cn", "de", "eg", "fr", "gh", "hu", "in", "jp", "ke", "lt"]


def table(name, sharded_by, column, values):
    """The rows have the given values in `column`. A table is sharded by that column, or by its `id`."""
    rows = [{"id": f"{name}-{i}", column: value} for i, value in enumerate(values)]
    return {"name": name, "sharded_by": sharded_by, "rows": rows}


def home(nodes, value):
    return nodes[stable_hash(str(value)) % len(nodes)]


def receivers(row, batches):
    return sorted({each["dest"] for each in batches if row in each["body"]["rows"]})


def explain(pair, batches):
    """Says whether the rows of a matching pair went to the wrong nodes, or were joined wrongly there."""
    left, right = receivers(pair[0], batches), receivers(pair[1], batches)
    common = [node for node in left if node in right]
    if len(common) == 1:
        return f" Both rows reached {common[0]}."
    return f" The left row reached {left}, and the right row {right}. They must meet on exactly one node."


def judge_pairs(op, left, right, column, title, batches):
    pairs = [[a, b] for a in left["rows"] for b in right["rows"] if a[column] is not None and a[column] == b[column]]
    found = op.body["rows"]
    for pair in pairs + found:
        if found.count(pair) != pairs.count(pair):
            reason = f"{title} returned {len(found)} pairs (expected: {len(pairs)}). It has {pair} "
            reason += f"{found.count(pair)} times instead of {pairs.count(pair)}."
            return check("right-pairs", False, reason + (explain(pair, batches) if pair in pairs else ""), op)
    return check("right-pairs", True)


async def join(nodes, caller, left, right, column):
    """Returns the number of rows that travelled."""
    sides, n, sent = [left, right], len(nodes), len(trace.messages(type="fetch_ok"))

    def stored(side, node):
        return [row for row in side["rows"] if home(nodes, row[side["sharded_by"]]) == node]

    loads = [{"type": "load", "tables": {side["name"]: stored(side, node) for side in sides}} for node in nodes]
    await gather(*[caller.call(node, body) for node, body in zip(nodes, loads)])
    stats = [{**side, "rows": len(side["rows"])} for side in sides]
    op = await caller.call(random.choice(nodes), {"type": "join", "left": stats[0], "right": stats[1], "column": column})
    names = [f"{each['name']} ({each['rows']} rows, sharded by {each['sharded_by']})" for each in stats]
    title = f"At {op.sent_at:,.0f} ms, the join of {names[0]} and {names[1]} by {column} on {n} nodes"
    if not op.ok:
        check("right-pairs", False, f"{title} got {text(op.body)} (expected: join_ok).", op)
        return 0
    batches = trace.messages(type="fetch_ok")[sent:]
    if not judge_pairs(op, left, right, column, f"{title}, with the plan {op.body['plan']},", batches):
        return 0

    def cost(moves):
        """n times the estimate, which is a whole number."""
        per_row = {"shuffle": n - 1, "broadcast": n * (n - 1)}
        return sum([each["rows"] * per_row.get(str(move), 0) for each, move in zip(stats, moves)])

    shuffle = ["stay" if side["sharded_by"] == column else "shuffle" for side in sides]
    best, moves = min([shuffle, ["broadcast", "stay"], ["stay", "broadcast"]], key=cost), op.body["plan"]
    reason = f"{title} used {moves}, which costs {cost(moves) / n:g} (expected: {best}, for {cost(best) / n:g})."
    check("cheapest-plan", cost(moves) <= cost(best), reason, op)
    most = 0
    for side, move in zip(sides, moves):
        away = [row for row in side["rows"] if home(nodes, row[column]) != home(nodes, row[side["sharded_by"]])]
        most += len(side["rows"]) * (n - 1) if move == "broadcast" else len(away) if move == "shuffle" else 0
    travelled = sum([len(each["body"]["rows"]) for each in batches if each["src"] != each["dest"]])
    reason = f"{title} sent {travelled} rows between nodes (expected: at most {most} for the plan {moves})."
    check("cheapest-plan", travelled <= most, reason, op)
    return travelled


@scenario("Twelve users are joined with two countries", checks=CHECKS, seeds=1)
async def small_table():
    nodes = cluster(nodes=3)
    users = table("users", "id", "country", ["ar", "br"] * 6)
    travelled = await join(nodes, client(), users, table("countries", "country", "country", ["ar", "br"]), "country")
    figure("rows sent", travelled)
    happened(operations=4)


@scenario("A broadcast is slightly cheaper than a shuffle, or slightly dearer", checks=CHECKS, seeds=1)
async def close_costs():
    nodes, caller = cluster(nodes=3), client()
    # On 3 nodes, broadcasting a row costs as much as shuffling 3. With "id", the countries must be shuffled too.
    for users, countries, sharded_by in [(13, 4, "country"), (11, 4, "country"), (9, 4, "id"), (7, 4, "id")]:
        left = table("users", "id", "country", (COUNTRIES[:5] * 3)[:users])
        right = table("countries", sharded_by, "country", COUNTRIES[:countries])
        await join(nodes, caller, left, right, "country")
        await join(nodes, caller, right, left, "country")
    happened(operations=32)


@scenario("Values repeat on both sides, and some are 0 or None", checks=CHECKS)
async def repeated_values():
    nodes, caller = cluster(nodes=4, latency=uniform(1, 20)), client()
    # On 4 nodes, the 7 and the 2 rows are cheaper to shuffle, unless neither table is sharded by user.
    for first, second, size in [("user", "user", 8), ("id", "id", 8), ("id", "user", 2), ("id", "id", 2)]:
        orders = table("orders", first, "user", [0, 0, None, 1] + random.choices(range(5), k=3))
        reviews = table("reviews", second, "user", ([0, None, 0, 1] + random.choices(range(5), k=4))[:size])
        await join(nodes, caller, orders, reviews, "user")
    await join(nodes, caller, table("orders", "id", "user", []), table("reviews", "id", "user", [1, 2]), "user")
    happened(operations=25)


@scenario("Values look alike, whole rows repeat, and one value has over 100 rows", checks=CHECKS, seeds=1)
async def skewed_values():
    nodes, caller, alike = cluster(nodes=2), client(), ["", None, "None", "ar", "AR", "Ar", "arg"]
    users = table("users", "id", "country", alike + ["br"] * large(102))
    countries = table("countries", "id", "country", alike + ["br"])
    users["rows"].append(users["rows"][0])
    await join(nodes, caller, users, countries, "country")
    await join(nodes, caller, countries, users, "country")
    happened(operations=6)
