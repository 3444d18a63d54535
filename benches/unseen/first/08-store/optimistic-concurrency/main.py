async def run_once(program: Callable) -> tuple[dict, dict]:
    seen: dict[str, int] = {}

    async def read(key: str) -> Any:
        value, version = await fetch(key)
        if key not in seen:
            seen[key] = version
        return value

    writes, response = await program(read)
    return await commit(seen, writes), response


async def transact(program: Callable) -> dict:
    for _ in range(ATTEMPTS):
        outcome, response = await run_once(program)
        if outcome["type"] == "commit_ok":
            return response
        if outcome["code"] != 30:
            return outcome
    return error(30)


def apply_commit(reads: dict, writes: dict) -> bool:
    if any(versions.get(key, 0) != reads[key] for key in reads):
        return False
    for key, value in writes.items():
        store[key] = value
        versions[key] = last_applied
    return True
