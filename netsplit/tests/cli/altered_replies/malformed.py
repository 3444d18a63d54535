"""A `reply` that changes the shape of responses to clients: of all, or only now and then."""
import json
import random
from typing import Any

from sim import node
from sim import reply as send_reply

ODD_VALUES = [None, True, -1, 0, 2**63 - 1, -(2**63), 1.5, "", "7", [], [[]], [None, {}], [[0, [1]]], {}, {"a": [[0, {}]]}]
TYPES = ["read_ok", "write_ok", "txn_ok", "ok", "error", ""]
CODES = [0, 10, 11, 12, 14, 20, 21, 22, 30, 1000]
ONE_IN = random.choice([1, 3, 10, 30])


def damaged(value: Any) -> Any:
    """Replaces the value, or else removes, adds or damages one of its parts."""
    if not isinstance(value, (list, dict)) or not value or random.random() < 0.2:
        return random.choice(ODD_VALUES)
    place = random.choice(list(value) if isinstance(value, dict) else range(len(value)))
    action = random.choice(["remove", "add", "damage", "damage", "damage"])
    if action == "remove":
        value.pop(place)
    elif action == "damage":
        value[place] = damaged(value[place])
    elif isinstance(value, dict):
        value["other"] = random.choice([value[place], random.choice(ODD_VALUES)])
    else:
        value.insert(place, random.choice(ODD_VALUES))
    return value


def malformed(body: dict) -> dict:
    fields = [name for name in body if name not in ("type", "msg_id", "in_reply_to")]
    if fields and random.random() < 0.7:
        field = random.choice(fields)
        copy = json.loads(json.dumps(body[field]))
        return {**body, field: damaged(copy)}
    return random.choice([
        {"type": body["type"]},
        {"type": random.choice(TYPES)},
        {**body, "type": random.choice(TYPES + ODD_VALUES)},
        {**body, random.choice(["code", "value", "token", "revision"]): random.choice(ODD_VALUES)},
        {"type": "error", "code": random.choice(ODD_VALUES)},
        {"type": "error", "code": random.choice(CODES), "text": random.choice(ODD_VALUES)},
    ])


def reply(msg: dict, body: dict) -> None:
    # A response without fields has few shapes, and must not end most runs before the others come.
    one_in = ONE_IN if len(body) > 1 else 5 * ONE_IN
    is_altered = msg["src"] not in node.ids and random.randrange(one_in) == 0
    send_reply(msg, malformed(body) if is_altered else body)
