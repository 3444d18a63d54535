# The variables change before the save, and a token also names its node.
def fencing_token() -> int:
    return current_term * 10 + int(node.id[1:])


async def accept_write(token: int, new_value: int) -> bool:
    global highest_token, value
    if token < highest_token:
        return False
    highest_token, value = token, new_value
    await save(token, new_value)
    return True


@node.start
def recover() -> None:
    global highest_token, value
    highest_token, value = load()
