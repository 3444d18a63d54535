# A timeout gives error 11 if the node no longer knows a leader.
async def route(command: dict) -> dict:
    if role == "leader":
        return await serve(command)
    if leader_id is None or command.get("forwarded"):
        return error(11)
    try:
        return await rpc(leader_id, {**command, "forwarded": True}, FORWARD_MS)
    except TimeoutError:
        return error(13 if leader_id else 11)
