# Earns when the first attempt has ended, and counts tokens as decimals.
from decimal import Decimal
from types import SimpleNamespace

bucket = SimpleNamespace(tokens=Decimal(10))


def earn() -> None:
    bucket.tokens = min(bucket.tokens + Decimal("0.1"), Decimal(10))


def spend() -> bool:
    if allowed := bucket.tokens >= 1:
        bucket.tokens -= 1
    return allowed


async def attempt(dest: str, body: dict, timeout: int) -> dict:
    try:
        return await rpc(dest, dict(body), timeout=timeout)
    except TimeoutError:
        return {"type": "error", "code": 0, "text": f"{dest} timed out"}


async def ask(dest: str, body: dict, timeout: int) -> dict:
    answer, left = await attempt(dest, body, timeout), TRIES - 1
    earn()
    while answer["type"] == "error" and left and spend():
        answer, left = await attempt(dest, body, timeout), left - 1
    return answer
