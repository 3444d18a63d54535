"""Scenarios for keeper.py."""
from typing import Any

from sim import check, client, cluster, constant, disks, fault, net, scenario, sleep, start

CHECKS = ["kept", "answered", "read"]
VALUE, OTHER = 700_097, 700_098


def begin(nodes: int, crash: str = "lost") -> None:
    cluster(nodes=nodes, latency=constant(2))
    disks.rules(sync_ms=20, sector=16, crash=crash)


async def add(value: int = VALUE) -> Any:
    op = await client().call("n1", {"type": "add", "value": value})
    check("answered", op.ok, "The add failed.", op)
    return op


async def expect_kept(reader: str, promise: Any) -> None:
    await sleep(300)
    read, value = await client().call(reader, {"type": "read"}), promise.request["value"]
    check("read", read.ok, "The read failed.", read)
    if read.ok:
        check("kept", read.body["values"].count(value) == int(promise.ok), "Wrong.", [promise, read], promise, value)


def restart() -> None:
    fault.kill("n1")
    fault.restart("n1")


@scenario("The value is also the number of a state", checks=CHECKS)
async def small():
    begin(2)
    await expect_kept("n2", await add(1))


@scenario("A message overtakes another one", checks=CHECKS)
async def overtaken():
    begin(2)
    net.link("n1", "n2", constant(150))
    start(add(OTHER))
    await sleep(50)
    net.link("n1", "n2", constant(2))
    await expect_kept("n2", await add())


@scenario("The nodes can't reach each other", checks=CHECKS)
async def cut():
    begin(2)
    net.cut("n1", "n2")
    await expect_kept("n1", await add())


@scenario("The reader is cut off", checks=CHECKS)
async def cut_off():
    begin(3)
    net.isolate("n3")
    await expect_kept("n3", await add())


@scenario("One node has no faults", checks=CHECKS)
async def single():
    begin(1)
    await expect_kept("n1", await add())


@scenario("The node restarts", checks=CHECKS)
async def restarted():
    begin(1)
    first = await add()
    restart()
    await expect_kept("n1", first)


@scenario("Five crashes tear writes, and one more follows", checks=CHECKS)
async def torn():
    begin(1, "torn")
    for _ in range(5):
        start(add(OTHER))
        await sleep(10)
        restart()
    first = await add()
    restart()
    await expect_kept("n1", first)
