async def attempt(program: Callable) -> tuple[dict, dict]:
    """Return the outcome of the commit, and the program's response."""
    reads: dict[str, int] = {}

    async def read(key: str) -> Any:
        value, version = await fetch(key)
        reads.setdefault(key, version)
        return value

    writes, response = await program(read)
    return await commit(reads, writes), response


async def transact(program: Callable) -> dict:
    for _ in range(ATTEMPTS):
        outcome, response = await attempt(program)
        if outcome["type"] == "commit_ok":
            return response
        if outcome["code"] != 30:
            return outcome
    return error(30)


def apply_commit(reads: dict, writes: dict) -> bool:
    for key, version in reads.items():
        if versions.get(key, 0) != version:
            return False
    for key, value in writes.items():
        store[key] = value
        versions[key] = last_applied
    return True
