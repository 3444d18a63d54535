def fencing_token() -> int:
    return current_term


async def accept_write(token: int, new_value: int) -> bool:
    global highest_token, value
    allowed = token >= highest_token
    if allowed:
        await save(token, new_value)
        highest_token, value = token, new_value
    return allowed


@node.start
def recover() -> None:
    global highest_token, value
    token, saved = load()
    if saved is not None:
        highest_token, value = token, saved
