# A read runs without its session.
def apply(command: dict) -> dict:
    if "client" not in command or command["type"] == "read":
        return execute(command)
    client, seq = command["client"], command["seq"]
    last = sessions.get(client)
    if last is None or seq > last["seq"]:
        response = execute(command)
        sessions[client] = {"seq": seq, "response": response}
        return response
    return last["response"] if seq == last["seq"] else error(13)
