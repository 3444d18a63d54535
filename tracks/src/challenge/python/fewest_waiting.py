"""Sends each request to the process that owes the fewest responses."""

from protocol import Body, Handler, call, next_tier, untried


def fewest_waiting() -> Handler:
    owed = {target: 0 for target in next_tier}
    turns = list(next_tier)

    async def handle(request: Body) -> Body:
        target = min(untried(turns, request), key=lambda name: owed[name])
        turns.remove(target)
        turns.append(target)
        owed[target] += 1
        response = await call(target, request)
        owed[target] -= 1
        return response

    return handle
