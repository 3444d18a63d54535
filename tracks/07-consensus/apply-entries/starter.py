def apply(amount: int) -> int | None:
    """Return the new balance, or None if the account has too little."""
    global balance


def apply_committed() -> None:
    """Run each committed entry once. Its client gets the result."""
    global last_applied
