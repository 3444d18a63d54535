# A new leader doesn't propose the slots that it knows to be chosen.
def take_over(first: int, reports: list[list[dict]]) -> None:
    global next_slot
    found = [proposal for report in reports for proposal in report]
    found.sort(key=lambda proposal: proposal["ballot"])
    commands = {proposal["slot"]: proposal["command"] for proposal in found}
    next_slot = max(commands) + 1 if commands else first
    for slot in range(first, next_slot):
        if slot not in chosen:
            propose(slot, commands.get(slot))


def apply_chosen() -> None:
    global last_applied
    while last_applied + 1 in chosen:
        last_applied += 1
        if chosen[last_applied] is not None:
            apply(last_applied, chosen[last_applied])
