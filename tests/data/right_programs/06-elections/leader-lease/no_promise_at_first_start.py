# A node without a term has promised nothing.
def make_promise() -> None:
    global promised_until
    promised_until = now() + PROMISE_MS


@node.start
def recover_promise() -> None:
    if current_term > 0:
        make_promise()


def may_vote() -> bool:
    return now() >= promised_until


def record_promise(peer: str, sent_at: int) -> None:
    confirmed[peer] = max(sent_at, confirmed.get(peer, sent_at))


def holds_lease() -> bool:
    valid = [at for at in confirmed.values() if now() - at < LEASE_MS]
    return role == "leader" and len(valid) + 1 > len(node.ids) // 2
