# The first step of an incident: the learner's faults, within the limits of the report.
from sim import check, now, schedule, sleep


async def run_faults(allowed: list[str], most: int, ms: int) -> None:
    """Runs the learner's schedule, returns after `ms`, and judges the check `allowed-faults`."""
    end = now() + ms
    await schedule.run(until=ms + 1)
    late = f"Your schedule was still running after {ms:,} ms."
    check("allowed-faults", now() <= end, late)
    names = [action["name"] for action in schedule.actions()]
    for name in names:
        check("allowed-faults", name in allowed, f"Your schedule called {name} (allowed: {', '.join(allowed)}).")
    check("allowed-faults", len(names) <= most, f"Your schedule caused {len(names)} faults (allowed: at most {most}).")
    await sleep(max(0, end - now()))
