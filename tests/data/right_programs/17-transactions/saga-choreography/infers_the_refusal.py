# Gives up at another service's skip or undo, which proves a refusal.
def react(service: str, order: int, event: str) -> None:
    failed = bool(out_of_effect(seen[order]))
    match state[order], failed:
        case "done", True:
            undo_step(order)
        case "waiting", True:
            skip_step(order)
        case "waiting", False if not NEEDS[service] - seen[order]:
            do_step(order)


def out_of_effect(events: set[str]) -> set[str]:
    return {e.split(".")[0] for e in events if e.endswith(("refused", "undone", "skipped"))}


def order_status(events: set[str]) -> str:
    if out_of_effect(events) == set(NEEDS):
        return "cancelled"
    return "completed" if "shipping.done" in events else "pending"
