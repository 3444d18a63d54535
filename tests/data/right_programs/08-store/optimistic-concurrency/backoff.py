# A transaction waits after a conflict, twice as long each time.
async def transact(program: Callable) -> dict:
    for attempt in range(ATTEMPTS):
        if attempt:
            await sleep(25 * 2**attempt)
        reads = {}

        async def read(key: str) -> Any:
            value, version = await fetch(key)
            reads.setdefault(key, version)
            return value

        writes, response = await program(read)
        outcome = await commit(reads, writes)
        if outcome["type"] == "commit_ok":
            return response
        if outcome["code"] != 30:
            return outcome
    return error(30)


def apply_commit(reads: dict, writes: dict) -> bool:
    if any(versions.get(key, 0) != seen for key, seen in reads.items()):
        return False
    for key, value in writes.items():
        store[key], versions[key] = value, last_applied
    return True
