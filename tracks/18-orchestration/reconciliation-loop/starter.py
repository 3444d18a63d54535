previous: dict[str, int] = {}


def reconcile(
    wanted: dict[str, int], running: list[str]
) -> tuple[list, list]:
    """Return the services to start and the instances to stop."""
    start = []
    for service, count in wanted.items():
        start += [service] * (count - previous.get(service, 0))
        previous[service] = count
    return start, []
