# The given code must handle this case.
from lib.raft import restart


@scenario("n5 returns and crashes during its election, and then n1 restarts", checks=["highest-wins"], seeds=1)
async def probe_unfinished_election():
    nodes, time_out = set_up()
    kill("n5")
    time_out("n1")
    await sleep(500)
    restart("n5")
    time_out("n5")
    await sleep(15)
    kill("n5")
    await sleep(400)
    kill("n1")
    restart("n1")
    # A participant whose leader still responds gives up only at its second check.
    await sleep(1000 + SETTLE_MS)
    expect_highest(nodes[:4], "n5 crashed at 515 ms, just after its timeout. n1 restarted 400 ms later.")
    happened(restarts=2)
