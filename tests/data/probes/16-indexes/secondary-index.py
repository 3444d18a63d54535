# The given code must handle this case.


@scenario("An ID begins with a character of four bytes", checks=["index-matches-rows", "unique-email"], seeds=1)
async def probe_rare_character():
    store, rows = start_store("index-matches-rows"), {}
    await put(store, rows, row_of("🙂", "York", "a"))
    await search(store, rows, ["York"])
    happened(operations=2)
