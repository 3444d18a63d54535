def apply(command: dict) -> dict:
    if "client" not in command:
        return execute(command)
    client, seq = command["client"], command["seq"]
    session = sessions.get(client)
    if session is not None and seq <= session["seq"]:
        return session["response"] if seq == session["seq"] else error(13)
    response = execute(command)
    sessions[client] = {"seq": seq, "response": response}
    return response
