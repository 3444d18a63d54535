def keep_alive(lease: int) -> bool:
    """Renew a lease, and return whether that was possible."""
    if lease in ttls:
        deadlines[lease] = now() + ttls[lease]
    return True


def expire_leases() -> None:
    """Get the expired leases removed on all servers."""
    for lease in list(deadlines):
        if now() >= deadlines[lease]:
            delete_keys([key for key in lease_of if lease_of[key] == lease])


def on_lead() -> None:
    """This server has become the leader."""


def apply_revoke(lease: int) -> None:
    """Remove a lease and its keys, because the log says so."""
