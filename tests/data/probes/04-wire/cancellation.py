# A call must leave `running` even if `call_children` raises a timeout.
from sim import fault, heal


@scenario("A child crashes and never responds", checks=["forgets"], seeds=1)
async def probe_child_timeout():
    search(setup(), 1, "tea")
    await sleep(100)
    fault.kill("n2")
    await heal(6000)  # n1 waits 5 s for its children.
    await check_forgotten()
    happened(kills=1)
