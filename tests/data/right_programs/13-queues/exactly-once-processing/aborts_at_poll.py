# Also aborts expired transactions at each poll, without waiting for the timer.
def end_transaction(id: str, commit: bool) -> None:
    if transaction := ongoing.pop(id, None):
        transaction.state = "committed" if commit else "aborted"
        committed.update(transaction.offsets if commit else {})


def init_producer(id: str) -> int:
    epochs[id] = epochs.get(id, -1) + 1
    end_transaction(id, False)
    return epochs[id]


def abort_expired() -> None:
    for id in sorted(ongoing, reverse=True):
        if ongoing[id].started_at + TRANSACTION_TIMEOUT_MS <= now():
            init_producer(id)


def read_committed(key: str, start: int) -> list[list]:
    abort_expired()
    states = [record.transaction.state for record in logs.get(key, [])]
    return [
        [at, logs[key][at].value]
        for at in range(start, (states + ["open"]).index("open"))
        if states[at] == "committed"
    ]
