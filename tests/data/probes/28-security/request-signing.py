# The given code must handle this case.


@scenario("Mallory changes the type of a field, or removes it", checks=[REPLAYS, CHANGES, HONEST], seeds=1)
async def probe_malformed():
    await setup()
    number = random.randint(100, 999)
    request = await works(signed(nonce=str(number)))
    await refused(REPLAYS, {**request, "nonce": number}, "a copy of a request, with its nonce as a number instead of text")
    unsigned = {name: value for name, value in signed().items() if name != "signature"}
    await refused(CHANGES, unsigned, "a request without a signature")
    happened(operations=3)
