# fails: somebody-knows
# why: Your router stops at the last level even if that page was lost. Test `LAST_LEVEL` only for the state `"paged"`.
def due_level(record: dict | None, time: int) -> int | None:
    if record is None:
        return 0
    state, level, age = record["state"], record["level"], time - record["at"]
    if state == "sending" and age >= RESEND_MS and level < LAST_LEVEL:
        return level
    if state == "paged" and age >= ESCALATE_MS and level < LAST_LEVEL:
        return level + 1
    return None
