async def route(command: dict) -> dict:
    if role == "leader":
        return await serve(command)
    leader = leader_id
    if leader is None or command.get("forwarded"):
        return error(11)
    try:
        return await rpc(leader, {**command, "forwarded": True}, FORWARD_MS)
    except TimeoutError:
        return error(13)
