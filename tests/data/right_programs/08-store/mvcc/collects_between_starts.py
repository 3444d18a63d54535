# Versions above the safe point are removed too if no transaction can read them.
def apply_commit(start: int, writes: dict) -> bool:
    if any(key in versions and versions[key][-1][0] > start for key in writes):
        return False
    for key, value in writes.items():
        versions.setdefault(key, []).append([last_applied, value])
    return True


def collect(at: int) -> None:
    for start, began in list(open_txns.items()):
        if at - began > MAX_WAIT_MS:
            del open_txns[start]
    safe_point = min(open_txns, default=last_applied)
    for key, history in list(versions.items()):
        older = [it for it in history if it[0] <= safe_point]
        ends = [it[0] for it in history[1:]] + [last_applied + 1]
        starts = [*open_txns, last_applied]
        newer = [
            it for it, end in list(zip(history, ends))[len(older):]
            if any(it[0] <= start < end for start in starts)
        ]
        versions[key] = [it for it in older[-1:] if it[1] is not None] + newer
        if not versions[key]:
            del versions[key]
