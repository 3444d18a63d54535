"""Snowflake IDs: time, worker ID and sequence number.

Try `WORKER = 1` on all nodes, and ask them together.
Which IDs does the client get now?
"""
last: dict = dict(time=None, worker=None, sequence=None)
picture: dict = {
    "kind": "timeline",
    "title": "IDs as they are issued: time | worker | sequence",
    "rows": {node.id: []},
}


@node.on("generate")
async def on_generate(msg: dict) -> None:
    new_id = issue(await next_ms(), WORKER)
    last.update(time=new_id >> 22, worker=WORKER, sequence=new_id % 4096)
    reply(msg, {"type": "generate_ok", "id": new_id})
    show(last["time"], last["sequence"], clock() - EPOCH)


def show(time: int, number: int, clock_ms: int) -> None:
    stamp = {"label": f"{time} | {WORKER} | {number}", "note": f"clock {clock_ms}"}
    note = f"The worker ID {WORKER} keeps the IDs of {node.id} apart from all others."
    if time > clock_ms:
        stamp["tone"] = "marked"
        if number == 0:
            ending = f"goes on from the time {time} that it had saved"
            note = f"{node.id} has restarted, and {ending}."
        else:
            ending = f"keeps the time {time} and counts up"
            note = f"The clock of {node.id} went back, so it {ending}."
    picture.update(stamps={node.id: stamp}, note=note)


@node.view
def view() -> dict:
    return {**last, "picture": picture}
