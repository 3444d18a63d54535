def lie(dest: str, body: dict) -> dict | None:
    if body["type"] == "request_vote_response":
        return {**body, "granted": True}
    if body["type"] == "append_entries" and dest == "n2":
        for entry in body["entries"]:
            if entry["command"] is None:
                continue
            entry["command"] += 7
    return body
