TTL_MS = 1500  # your choice, from 1100 to 2500


def on_heartbeat(service: str, instance: str, incarnation: int) -> None:
    """Register the instance, or renew its entry.

    Ignore an incarnation that has left, or that a higher one has replaced.
    """
    registry[instance] = (service, now())


def on_leave(instance: str, incarnation: int) -> None:
    """Remove the instance, unless you know a higher incarnation of it.

    This message can arrive twice, or before the first heartbeat.
    """


def instances(service: str) -> list[str]:
    """Return the service's instances with a heartbeat in the last
    TTL_MS.
    """
    return [
        instance
        for instance, (offered, seen_at) in registry.items()
        if offered == service
    ]
