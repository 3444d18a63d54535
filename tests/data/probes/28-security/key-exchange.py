# A hello without a key share gets an error, like one with a malformed share.
@scenario("A hello has no share", checks=[PARTNER], seeds=1)
async def probe_no_share():
    await start_peers(1, uniform(5, 20), ["mallory"])
    expect_error(PARTNER, 51, await ask("mallory", "n1", "hello"), "sent a hello without a share")
    happened(operations=1)
