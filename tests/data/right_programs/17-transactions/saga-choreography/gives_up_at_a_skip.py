# Gives up at another service's skip, but not at its undo.
def react(service: str, order: int, event: str) -> None:
    if any(e.endswith((".refused", ".skipped")) for e in seen[order]):
        if state[order] == "done":
            undo_step(order)
        elif state[order] == "waiting":
            skip_step(order)
    elif state[order] == "waiting" and NEEDS[service] <= seen[order]:
        do_step(order)


def order_status(events: set[str]) -> str:
    if "shipping.done" in events:
        return "completed"
    for service in NEEDS:
        if not any(f"{service}.{r}" in events for r in ("refused", "undone", "skipped")):
            return "pending"
    return "cancelled"
