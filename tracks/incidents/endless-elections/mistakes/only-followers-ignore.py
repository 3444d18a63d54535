# fails: steady
# why: Your followers ignore candidates while they have a leader, but the leader doesn't. A server that can send to it, but can't hear it, still ends its term. Let the leader ignore candidates too.
heard_at = 0  # when the last append of a leader arrived


async def tick() -> None:
    if role == "leader":
        replicate()
        if 1 + sum(now() - at < 400 for at in seen_at.values()) < MAJORITY:
            follow()
    elif now() >= deadline:
        await campaign()


@node.on("request_vote")
async def on_request_vote(msg: dict) -> None:
    global voted_for
    if now() - heard_at < 150:
        return
    if accept_term(msg) and not voted_for and msg["body"]["end"] >= log_end():
        voted_for = msg["src"]
        follow()
        await save()
        send(msg["src"], {"type": "vote", "term": msg["body"]["term"]})
