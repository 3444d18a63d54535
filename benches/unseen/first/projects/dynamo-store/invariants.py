from typing import Any

from sim import invariant

previous: dict[str, Any] = {}
values: dict[str, str] = {}
versions: dict[str, str] = {}
holders: dict[str, set[str]] = {}
puts: dict[Any, str] = {}
stores: dict[Any, Any] = {}
EMPTY: Any = {"live": {}, "dead": []}


def known(record: Any) -> set[str]:
    return set(record["live"]) | set(record["dead"])


def check_change(name: str, key: str, old: Any, new: Any) -> None:
    dead = set(new["dead"])
    assert not known(old) - known(new), f"{name} lost a value of {key}."
    assert dead.issuperset(old["dead"]) and dead.isdisjoint(set(new["live"])), f"A replaced value of {key} is back on {name}."
    for version, value in new["live"].items():
        assert values.setdefault(version, value) == value, f"Two values share version {version}."
        assert versions.setdefault(value, version) == version, f"A value of {key} has two versions."
    for version in known(new) - known(old):
        holders.setdefault(version, set()).add(name)


@invariant
def records_only_grow_until_handed_off(node: Any) -> None:
    if not node.disk_id:
        return
    before = previous.get(node.disk_id, {})
    previous[node.disk_id] = node.records
    for key, record in node.records.items():
        if record != before.get(key):
            check_change(node.id, key, before.get(key, EMPTY), record)
    for key in set(before) - set(node.records):
        for version in known(before[key]):
            assert len(holders[version] - {node.id}) >= 3, f"{node.id} dropped {key} before three other nodes had it."


@invariant
def confirmed_puts_reached_two_nodes(node: Any, received: list[Any], sent: list[Any]) -> None:
    for msg in received:
        if msg["body"]["type"] == "put":
            puts[(msg["src"], msg["body"]["msg_id"])] = msg["body"]["value"]
    for msg in sent:
        if msg["body"]["type"] == "put_ok":
            version = versions.get(puts[(msg["dest"], msg["body"]["in_reply_to"])])
            count = len(holders.get(version, []))
            assert count >= min(2, len(node.members)), f"{node.id} confirmed a put that only {count} nodes have stored."


@invariant
def acknowledged_records_were_stored(node: Any, received: list[Any], sent: list[Any]) -> None:
    for msg in received:
        if msg["body"]["type"] == "store":
            stores[msg["body"]["call"]] = list(msg["body"]["record"]["live"])
    for msg in sent:
        if msg["body"]["type"] == "result":
            for version in stores.get(msg["body"]["call"], []):
                assert node.id in holders.get(version, []), f"{node.id} acknowledged version {version}, but never stored it."
