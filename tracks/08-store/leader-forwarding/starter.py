async def route(command: dict) -> dict:
    """Return the leader's response, or else error 11 or 13."""
    if role == "leader":
        return await serve(command)
    return error(11)
