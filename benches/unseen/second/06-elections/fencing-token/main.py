def fencing_token() -> int:
    return current_term


async def accept_write(token: int, new_value: int) -> bool:
    global highest_token, value
    if token < highest_token:
        return False
    await save(token, new_value)
    highest_token, value = token, new_value
    return True


@node.start
def recover() -> None:
    global highest_token, value
    highest_token, value = load()
