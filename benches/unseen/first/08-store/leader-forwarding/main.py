async def route(command: dict) -> dict:
    if role == "leader":
        return await serve(command)
    target = leader_id
    if target is None or "via" in command:
        return error(11)
    try:
        response = await rpc(target, {**command, "via": node.id}, FORWARD_MS)
    except TimeoutError:
        return error(13)
    return response
