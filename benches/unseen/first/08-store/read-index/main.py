async def read(command: dict) -> dict:
    index = commit_index
    if term_at(index) == current_term and await confirm_leadership():
        await wait_applied(index)
        return execute(command)
    return error(11)


async def confirm_leadership() -> bool:
    led = current_term
    missing = len(node.ids) // 2
    box = send_heartbeats()
    for _ in node.peers:
        term = await box.take()
        if term == led:
            missing -= 1
            if missing == 0:
                return True
        elif term is not None and term > led:
            break
    return False
