# The given code must handle this case.
from sim import start, wait_for


@scenario("A server dies before it confirms a delete", checks=CHECKS, seeds=1)
async def probe_unconfirmed_delete():
    balancing = start(balance(begin(), "11221", [10] * 5, ["123"] * 8))
    if await wait_for(sent="delete", timeout=200):
        kill(trace.messages(type="delete")[-1]["dest"])
    await balancing
    happened(operations=1)
