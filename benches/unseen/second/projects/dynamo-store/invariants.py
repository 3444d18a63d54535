from sim import invariant

requests = {}
values = {}  # (key, version) -> value
versions = {}  # value -> version
stored_on = {}  # (key, version) -> nodes that have had it, or a later one
promised = {}  # node -> key -> versions
previous = {}
incarnations = {}


def known(record):
    return set(record["live"]) | set(record["dead"]) if record else set()


@invariant
def versions_are_unique_and_stay(node):
    restarted = incarnations.get(node.id) != node.restarts
    if not node.members:
        return
    incarnations[node.id] = node.restarts
    if restarted and node.fresh_disk:
        promised[node.id] = {}
    before = previous.get(node.id, {})
    previous[node.id] = node.records
    changed = [key for key, record in node.records.items() if before.get(key) != record]
    for key in changed:
        record = node.records[key]
        for version in known(record):
            stored_on.setdefault((key, version), set()).add(node.id)
        for version, value in record["live"].items():
            assert values.setdefault((key, version), value) == value, f"Two values share version {version}."
            if not restarted and key in before:
                assert version not in before[key]["dead"], f"A replaced value of {key} came back on {node.id}."
    mine = promised.setdefault(node.id, {})
    for key in changed + list(set(before) - set(node.records)):
        for version in mine.get(key, set()) - known(node.records.get(key)):
            others = stored_on.get((key, version), set()) - {node.id}
            owners = node.placement.get(key, [node.id])
            assert others.issuperset(owners), f"{node.id} lost version {version} of {key}, which it had acknowledged."
            mine[key].discard(version)


@invariant
def a_confirmed_put_is_on_two_nodes(node, received, sent):
    for msg in received:
        if msg["body"]["type"] in ("put", "store"):
            requests[(node.id, msg["src"], msg["body"]["msg_id"])] = msg["body"]
    for msg in sent:
        body = msg["body"]
        request = requests.get((node.id, msg["dest"], body.get("in_reply_to")))
        if body["type"] == "store":
            for record in body["records"].values():
                for version, value in record["live"].items():
                    versions[value] = version
        elif body["type"] == "store_ok" and request:
            for key, record in request["records"].items():
                if key in node.records:
                    promised.setdefault(node.id, {}).setdefault(key, set()).update(known(record) & known(node.records[key]))
        elif body["type"] == "put_ok" and request:
            holders = stored_on.get((request["key"], versions[request["value"]]), set())
            assert len(holders) >= min(2, len(node.members)), f"Only {holders} stored a confirmed put."
