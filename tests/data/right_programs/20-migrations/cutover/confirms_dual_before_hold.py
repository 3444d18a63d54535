# Waits until all proxies confirm "dual" before it begins a hold.
async def repair_part(part: int) -> None:
    new = await versions(NEW, part)
    old = await versions(OLD, part)
    await gather(*[copy_key(key) for key in old if new.get(key) != old[key]])


async def repair() -> None:
    new = await digests(NEW)
    old = await digests(OLD)
    for part in reversed(range(len(old))):
        if old[part] != new[part]:
            await repair_part(part)


async def tell(proxy: str, phase: str, deadline: float) -> bool:
    while now() < deadline:
        if await set_phase(proxy, phase):
            return now() <= deadline
        await sleep(10)
    return False


async def announce(phase: str, limit_ms: float = inf) -> bool:
    return all(await gather(*[tell(p, phase, now() + limit_ms) for p in PROXIES[::-1]]))


async def cut_over() -> bool:
    await repair()
    await announce("dual")  # Don't hold writes while a proxy is known to be silent.
    if await announce("hold", HOLD_LIMIT_MS):
        await announce("hold-new")
        return await announce("new")
    await announce("dual")
    return False
