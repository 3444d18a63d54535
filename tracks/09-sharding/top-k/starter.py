async def top(k: int) -> list[list]:
    """Return the k [song, total] pairs with the highest totals of all
    nodes.

    Use three rounds: `ask_top`, `ask_at_least` and `ask_exact`.
    """
    return best(add_up(await ask_top(k)), k)
