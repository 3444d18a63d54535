# Sends the operations in batches of 50 instead of one request.
async def cost(store: str, kind: str) -> float:
    keys = random.sample(range(KEYS), OPERATIONS)
    before = await settled_pages(store)
    for at in range(0, OPERATIONS, 50):
        await run(store, kind, keys[at:at + 50])
    return (await settled_pages(store) - before) / OPERATIONS


async def settled_pages(store: str) -> int:
    while True:
        state = await stats(store)
        if not state["busy"]:
            return state["pages"]
        await sleep(50)


def choose(mix: dict, costs: dict) -> str:
    def total(store: str) -> float:
        return sum(mix[kind] * costs[store][kind] for kind in mix)

    return min(costs, key=total)
