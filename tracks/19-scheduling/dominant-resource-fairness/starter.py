def weighted_share(tenant: Tenant) -> float:
    """Return the tenant's dominant share per unit of weight."""
    return 0


def pick(waiting: list[Tenant], free: dict[str, int]) -> Tenant | None:
    """Return the tenant that starts a job now, or None."""
    for tenant in waiting:
        if all(
            tenant.need[resource] <= free[resource]
            for resource in TOTAL
        ):
            return tenant
    return None
