# Waits after a refused write, with exponential backoff.
from sim import sleep


@node.on("payment")
async def on_payment(msg: dict) -> None:
    payment = msg["body"]
    balance = f"balance/{payment['account']}"
    done = f"done/{payment['payment_id']}"
    wait_ms = 100
    while True:
        old = await read([balance, done])
        new = {balance: old[balance] + payment["amount"], done: True}
        if old[done] or await write(new, expect=old):
            break
        await sleep(wait_ms)
        wait_ms = min(2 * wait_ms, 1000)
    reply(msg, {"type": "payment_ok"})
