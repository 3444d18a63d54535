# A token without `sub` names no user, so the node must refuse it.
@scenario("A signed token has no sub", checks=[MEANT], seeds=1)
async def probe_no_sub():
    setup(1)
    await refused(MEANT, "n1", token(None), "has no sub")
    happened(operations=1)
