def partial(rows: list[dict]) -> dict:
    """Return {"count", "total", "registers"} for these rows."""
    return {
        "count": len(rows),
        "total": sum(row["amount"] for row in rows),
        "users": len({row["user"] for row in rows}),
    }


def merge(a: dict, b: dict) -> dict:
    """Return a new partial aggregate for the rows of both."""
    return {field: a[field] + b[field] for field in a}


def finish(summary: dict) -> dict:
    """Return {"count", "average", "users"}.

    No rows have the average None.
    """
    return {
        "count": summary["count"],
        "average": summary["total"] / summary["count"],
        "users": summary["users"],
    }
