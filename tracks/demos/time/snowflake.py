"""Snowflake IDs: time, worker ID and sequence number.

Try `WORKER = 1` on all nodes, and ask them together.
Which IDs does the client get now?
"""
last: dict = dict(time=None, worker=None, sequence=None)


@node.on("generate")
async def on_generate(msg: dict) -> None:
    new_id = issue(await next_ms(), WORKER)
    last.update(time=new_id >> 22, worker=WORKER, sequence=new_id % 4096)
    reply(msg, {"type": "generate_ok", "id": new_id})


@node.view
def view() -> dict:
    return last
