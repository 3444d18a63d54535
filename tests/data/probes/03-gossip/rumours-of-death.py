# Responses to old pings must not use up all copies of a refutation.
@scenario("A server is paused for 5 seconds", checks=["clears-suspect"], seeds=1)
async def probe_long_pause():
    nodes = start()
    await sleep(2000)
    fault.pause("n3")
    await sleep(5000)
    await heal(CLEARED_MS)
    judge_state("clears-suspect", nodes, "n3", "alive", "n3 continued after a pause.")
    happened(pauses=1)
