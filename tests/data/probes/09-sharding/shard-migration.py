# A freeze must not report a drop that a crash can still undo.
@scenario("A drop arrives while a duplicate freeze is being saved", checks=["durable"], seeds=1)
async def probe_duplicate_freeze():
    ShardedStore(3)
    mover = ShardMover()
    state = (await mover.send("n1", "freeze", 0))["state"]
    await mover.send("n2", "install", 0, state=state)
    disks.rules(sync_ms=20, crash="lost")
    duplicate = start(mover.send("n1", "freeze", 0))
    await sleep(5)
    start(mover.send("n1", "drop", 0))
    before = (await duplicate)["state"]
    await crash("n1", 10)
    after = (await mover.send("n1", "freeze", 0))["state"]
    check("durable", before is not None or after is None, f"n1 reported shard 0 as dropped, but had {after} after a crash.")
    happened(operations=5, kills=1)
