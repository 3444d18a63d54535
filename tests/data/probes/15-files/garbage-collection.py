# The given code must handle this case.
from sim import start


@scenario("An undelete is repeated during its sync, and the master crashes", checks=["undelete-works"], seeds=1)
async def probe_repeat_during_sync():
    fs = Files()
    await fs.upload("/report", ["k1"])
    await fs.call("delete", "/report")
    disks.rules(sync_ms=30)
    start(fs.call("undelete", "/report"))
    await sleep(5)
    await fs.expect("undelete", "/report", "The client repeated its undelete.", code=21)
    await crash("n1", 10)
    await heal(300)
    await fs.expect("open", "/report", "n1 had responded that the file exists, and then restarted.", ["k1"])
    happened(kills=1)
