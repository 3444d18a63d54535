# The given code must handle this case.


@scenario("The node crashes during a burst of puts, and then gets one more", checks=CHECKS, seeds=1)
async def probe_burst():
    player = Player()
    disks.rules(crash="kept")
    for _ in range(50):  # The last version is then 49 ms ahead of the clock.
        start(player.put("intro", may_fail=True))
    await sleep(5)
    await crash("n1", 20)
    await player.put("intro")
    await crash("n1", 20)
    await player.finish()
    happened(restarts=2)
