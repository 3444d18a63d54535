# fails: same-response
# why: Your server doesn't respond to a duplicate. But the client sends it because the first response was lost or late. Send the stored response again.
def once(client, incarnation, seq, done_below, run):
    window = windows.get(client)
    if window is None or incarnation > window["incarnation"]:
        window = windows[client] = {"incarnation": incarnation, "done_below": 1, "answers": {}}
    if incarnation < window["incarnation"]:
        return None
    if done_below > window["done_below"]:  # A late copy can carry an old, lower value.
        window["done_below"] = done_below
        window["answers"] = {key: answer for key, answer in window["answers"].items() if int(key) >= done_below}
    if seq < window["done_below"]:
        return None
    key = str(seq)  # After a crash, the keys come back from JSON as text.
    if key in window["answers"]:
        return None
    window["answers"][key] = run()
    return window["answers"][key]
