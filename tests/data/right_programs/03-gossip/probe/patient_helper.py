# A helper waits a whole turn for the target.
turns = []

def next_target() -> str:
    if not turns:
        turns.extend(node.peers)
        random.shuffle(turns)
    return turns.pop()

async def answers(dest: str, body: dict, timeout: int) -> bool:
    try:
        await rpc(dest, body, timeout=timeout)
        return True
    except TimeoutError:
        return False

async def probe() -> None:
    target = next_target()
    ok = await answers(target, {"type": "ping"}, DIRECT)
    if not ok:
        helpers = random.sample([p for p in node.peers if p != target], HELPERS)
        ok = any(await gather(*[answers(h, {"type": "ping_req", "target": target}, TURN - DIRECT) for h in helpers]))
    if ok:
        suspects.discard(target)
    else:
        suspects.add(target)

@node.on("ping_req")
async def ping_for(msg: dict) -> None:
    target = msg["body"]["target"]
    if await answers(target, {"type": "ping"}, TURN):
        reply(msg, {"type": "ping_req_ok", "target": target})
