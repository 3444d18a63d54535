def apply_commit(start: int, writes: dict) -> bool:
    for key in writes:
        if key in versions and versions[key][-1][0] > start:
            return False
    for key, value in writes.items():
        versions.setdefault(key, []).append([last_applied, value])
    return True


def collect(at: int) -> None:
    for start in sorted(open_txns):
        if at - open_txns[start] <= MAX_WAIT_MS:
            continue
        del open_txns[start]
    safe = min(open_txns, default=last_applied)
    for key, history in list(versions.items()):
        old = [v for v in history if v[0] <= safe]
        kept = [v for v in old[-1:] if v[1] is not None] + history[len(old):]
        if kept:
            versions[key] = kept
        else:
            del versions[key]
