# The given code must handle this case.


@scenario("A page expires at once", checks=CHECKS, seeds=1)
async def probe_never_fresh():
    setup()
    await group("/score", "expired", 4, 2, "The page has max-age=0, so `store` treats it as uncacheable.")
    happened(operations=4)
