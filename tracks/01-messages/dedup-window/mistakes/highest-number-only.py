# fails: applied
# why: Your server remembers only the highest number, so it ignores a request that arrives after a higher one. Look at each number from `done_below` on.
def once(client, incarnation, seq, done_below, run):
    window = windows.get(client)
    if window is None or incarnation > window["incarnation"]:
        window = windows[client] = {"incarnation": incarnation, "seq": 0, "answer": None}
    if incarnation < window["incarnation"] or seq < window["seq"]:
        return None
    if seq > window["seq"]:
        window["seq"], window["answer"] = seq, run()
    return window["answer"]
