# A proposer that has been outbid skips the second phase.
def promise(ballot: list) -> bool:
    global promised
    if ballot < promised:
        return False
    promised = ballot
    return True


def accept(ballot: list, value: object) -> bool:
    global accepted
    if not promise(ballot):
        return False
    accepted = {"ballot": ballot, "value": value}
    return True


async def run_ballot(ballot: list, value: object) -> object:
    promises = await ask_majority({"type": "prepare", "ballot": ballot})
    if promises is None or promised > ballot:
        return None
    reported = [p["accepted"] for p in promises if p["accepted"]]
    if reported:
        value = max(reported, key=lambda p: p["ballot"])["value"]
    request = {"type": "accept", "ballot": ballot, "value": value}
    return value if await ask_majority(request) else None
