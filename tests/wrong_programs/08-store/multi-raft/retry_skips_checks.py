# A retry skips the checks of the epoch and the key.
def apply(region: dict, command: dict) -> dict:
    if command["type"] != "split" and sessions[region["id"]].get(command["client"], [-1])[0] == command["seq"]:
        return execute_once(region, command)
    if command["epoch"] != region["epoch"]:
        return epoch_not_match()
    key = command["key"]
    if key < region["start"] or (region["end"] and key >= region["end"]):
        return key_not_in_region()
    if command["type"] == "split":
        return split(region, key, command["new_id"])
    return execute_once(region, command)


def split(region: dict, key: str, new_id: int) -> dict:
    if key == region["start"]:
        return key_not_in_region()
    region["epoch"] += 1
    regions[new_id] = {**region, "id": new_id, "start": key}
    region["end"] = key
    sessions[new_id] = dict(sessions[region["id"]])
    return {"type": "split_ok"}
