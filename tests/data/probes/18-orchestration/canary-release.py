# A canary that is worse by exactly the tolerance advances, although 0.35 + 0.05 < 0.4 in floats.
from sim import constant, net, sleep, start
@scenario("The canary is worse by exactly 0.05", checks=["good-release-promoted"], seeds=1)
async def probe_exact_tolerance():
    await report(await setup(), "good-release-promoted", counts(100, 35), counts(100, 40), 25)
    happened(operations=2)


@scenario("Users arrive while a rollback is being stored", checks=["bad-release-stopped"], seeds=1)
async def probe_route_during_report():
    caller = await setup()
    net.latency(constant(10))
    reporting = start(report(caller, "bad-release-stopped", counts(900), counts(100, errors=40), 0))
    await sleep(10)
    await client().call("n1", {"type": "route", "users": ["user1"]})
    await reporting
    happened(operations=3)
