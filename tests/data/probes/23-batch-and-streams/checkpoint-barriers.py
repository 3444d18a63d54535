# The sources replay once per epoch, so a repeated restore must keep the events since the first one.
@scenario("A restore arrives again after an event", checks=["exactly-once"], seeds=1)
async def probe_repeated_restore():
    job = Job()
    await job.recover()
    job.send("s1", "tea")
    await sleep(30)
    await ask_all(job.caller, NODES, {"type": "restore", "id": 0, "epoch": job.epoch})
    await job.expect_counts("exactly-once", "The restore of this epoch arrived twice.")
    happened(operations=3)
