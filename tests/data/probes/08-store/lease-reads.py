# The late confirmation of an earlier read must not shorten the lease.
from lib.evidence import happened


@scenario("A later renewal is confirmed first", checks=["no-messages", "responds"], seeds=1)
async def probe_late_confirmation():
    _, user = await start_shop()
    for follower in ["n2", "n3"]:
        delay(follower, "n1", LEASE_MS + 5)
    earlier = start(renew(user, 3))
    await sleep(100)
    for follower in ["n2", "n3"]:
        delay(follower, "n1")
    later = await renew(user, 3)
    await earlier
    await expect_local(user, "tea", read_ok(3), later)
    happened(operations=4)
