def apply_commit(start: int, writes: dict) -> bool:
    for key in writes:
        if key in versions and versions[key][-1][0] > start:
            return False
    for key, value in writes.items():
        versions.setdefault(key, []).append([last_applied, value])
    return True


def collect(at: int) -> None:
    for start in sorted(open_txns):
        if at - open_txns[start] > MAX_WAIT_MS:
            del open_txns[start]
    safe_point = min(open_txns, default=last_applied)
    for key in list(versions):
        older = [pair for pair in versions[key] if pair[0] <= safe_point]
        kept = versions[key][len(older):]
        if older and older[-1][1] is not None:
            kept.insert(0, older[-1])
        if kept:
            versions[key] = kept
        else:
            del versions[key]
