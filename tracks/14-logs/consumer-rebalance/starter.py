def reconcile(member: str, epoch: int, owned: list[str]) -> list[str]:
    """Handle a heartbeat.

    Return the partitions that the member may have.
    """
    if any(owners.get(partition) != member for partition in target[member]):
        epochs[member] += 1
    for partition in target[member]:
        owners[partition] = member
    return target[member]


def release_all(member: str) -> None:
    """Free the partitions of a member that is being removed."""
