# The invariants of fencing tokens, over the variables of the given code.
from typing import Any

from sim import invariant

tokens: dict[int, list] = {}  # by term: the tokens that its leader has sent
queues: dict[int, list] = {}  # by start of the storage server: the writes without a response
# The token and the value of the last accepted write, and of each later one that a crash has left without a response.
stored: list[tuple] = [(0, None)]


@invariant
def tokens_grow_with_terms(node: Any, sent: list) -> None:
    for msg in sent:
        if msg["body"]["type"] == "write":
            tokens.setdefault(node.current_term, []).append(msg["body"]["token"])
            terms = sorted(tokens)
            for earlier, later in zip(terms, terms[1:]):
                old, new = max(tokens[earlier]), min(tokens[later])
                assert old < new, f"Term {later} has the token {new}, but term {earlier} has {old}."


@invariant
def storage_accepts_exactly_the_newest_writes(node: Any, received: list, sent: list) -> None:
    if node.id != "storage":
        return
    queue = queues.setdefault(node.restarts, [])
    queue.extend([(msg["body"]["token"], msg["body"]["value"]) for msg in received if msg["body"]["type"] == "write"])
    for start in [start for start in queues if start < node.restarts]:
        stored.extend([write for write in queues.pop(start)[:1] if write[0] >= stored[0][0]])
    for response in [msg["body"] for msg in sent]:
        if response["type"] == "read_ok":
            values = [value for _, value in stored + queue[:1]]
            assert response["value"] in values, f"The storage server holds {response['value']}, but last accepted {values[0]}."
        elif response.get("accepted"):
            assert queue[0][0] >= stored[0][0], f"The storage server accepted the token {queue[0][0]} after {stored[0][0]}."
            stored[:] = [queue.pop(0)]
        elif response["type"] == "write_response":
            token, _ = queue.pop(0)
            assert token < max([it[0] for it in stored]), f"The storage server refused the token {token}, although none was higher."
