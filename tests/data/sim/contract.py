"""The promises of docs/node.md, as one program for two nodes. It runs in the simulator and on CPython, and n1 logs the results."""
import asyncio
import threading
from collections import UserList, deque
from typing import Any

import sim
from sim import after, crypto, disk, every, log, mailbox, node, now, reply, rpc, send, sleep

LONG = 100_000
cases, starts, inbox = [], [], mailbox()
tasks_of_main, tasks_of_start = [], []


def case(function):
    cases.append(function)
    return function


def same(actual, expected):
    assert actual == expected, f"{actual!r} is not {expected!r}"


def untyped(function) -> Any:
    """An editor rejects some arguments that work."""
    return function


async def raises(kind: Any, call: Any, *arguments):
    try:
        result = call(*arguments)
        if call in (rpc, sleep, disk.sync, sim.decompress, take):
            await result
    except kind:
        return
    raise AssertionError(f"no {kind} for {arguments}")


async def take(timeout):
    return await mailbox().take(timeout)


@node.on("echo")
def echo(msg):
    reply(msg, {**msg["body"], "type": "echo_ok"})


@node.on("note")
def note(msg):
    inbox.put(msg)


@node.on("fail")
def fail(msg):
    raise OSError("on purpose")


@node.on_reply
def on_reply(msg):
    inbox.put(msg["body"]["in_reply_to"])


@node.start
async def first_start():
    starts.append(1)
    await sleep(0)


@node.start
def second_start():
    starts.append(2)
    tasks_of_start.append(asyncio.create_task(asyncio.sleep(LONG)))


@case
async def a_node_knows_its_cluster_and_starts_in_order():
    same((node.id, node.ids, node.peers, node.neighbours, starts), ("n1", ["n1", "n2"], ["n2"], ["n2"], [1, 2]))


@case
async def a_message_is_a_copy_with_both_names():
    body = {"type": "note", "items": [(1, 2.5), None, True, "é\n", 2**63 - 1]}
    send("n1", body)
    body["items"].clear()
    expected = {"type": "note", "items": [[1, 2.5], None, True, "é\n", 2**63 - 1]}
    same(await inbox.take(), {"src": "n1", "dest": "n1", "body": expected})
    sim.emit('{"src": "n1", "dest": "n1", "body": {"type": "note"}}')
    same((await inbox.take())["body"], {"type": "note"})


@case
async def other_sequences_arrive_as_lists():
    send("n1", {"type": "note", "items": deque([1, UserList([2])])})
    same((await inbox.take())["body"]["items"], [1, [2]])


@case
async def a_body_holds_only_json():
    for value in [{1: 2}, {1}, b"x", 2**63, float("nan")]:
        await raises((TypeError, ValueError), send, "n2", {"type": "note", "value": value})
    await raises(ValueError, send, "n9", {"type": "note"})
    await raises(TypeError, send, {"type": "note"}, "n2")
    await raises(TypeError, reply, {"type": "note"}, {"type": "note"})


@case
async def each_rpc_gets_its_own_response():
    responses = await asyncio.gather(*[rpc("n2", {"type": "echo", "echo": number}, LONG) for number in range(3)])
    same([response["echo"] for response in responses], [0, 1, 2])
    refusal = await asyncio.create_task(rpc("n2", {"type": "unknown"}, LONG))
    same([refusal["code"], refusal["text"]], [10, "no handler for the type unknown"])
    send("n2", {"type": "echo", "msg_id": -7})
    same(await inbox.take(), -7)


@case
async def an_rpc_starts_before_its_await():
    call = rpc("n1", {"type": "note"}, LONG)
    reply(await inbox.take(), {"type": "note_ok"})
    same((await call)["type"], "note_ok")


@case
async def a_late_response_goes_to_on_reply():
    await raises(TimeoutError, rpc, "n1", {"type": "note"}, 5)
    request = await inbox.take()
    reply(request, {"type": "note_ok"})
    same(await inbox.take(), request["body"]["msg_id"])


@case
async def a_node_goes_on_after_an_exception():
    await raises(TimeoutError, rpc, "n2", {"type": "fail"}, 20)
    same((await rpc("n2", {"type": "echo"}, LONG))["type"], "echo_ok")


@case
async def a_timer_of_threading_wakes_the_node():
    """This comes before `every` is used, whose timer would wake the node anyway."""
    event = asyncio.Event()
    calls = [lambda: send("n1", {"type": "note"}), lambda: after(1, lambda: inbox.put(1)), lambda: inbox.put(1)]
    for call in calls:
        threading.Timer(0.01, call).start()
        await inbox.take()
    threading.Timer(0.01, event.set).start()
    await event.wait()


@case
async def timers_are_never_early():
    box, start = mailbox(), now()
    after(10, lambda: box.put("once"))
    every(30, lambda: box.put("again"))
    same([await box.take(), await box.take(), await box.take()], ["once", "again", "again"])
    await sleep(10.5)
    await sim.work(10)
    assert now() - start >= 79 and isinstance(now(), int) and sim.clock() > 10**12
    await raises(ValueError, sleep, -1)
    await raises(ValueError, sleep, "1")
    await raises(ValueError, every, 0, now)
    await raises(TypeError, after, 1, None)


@case
async def the_end_of_asyncio_run_cancels_only_its_own_tasks():
    same((early_task.cancelled(), [task.cancelled() for task in tasks_of_main], [task.done() for task in tasks_of_start]), (True, [True], [False]))


@case
async def a_mailbox_keeps_its_order():
    box = mailbox()
    box.put(1)
    box.put(None)
    same([await box.take(0), await box.take()], [1, None])
    await raises(TimeoutError, take, 0)
    await raises(TimeoutError, take, 5)


@case
async def positions_count_bytes():
    disk.write("a", "a longer text")
    disk.write("a", "é1")
    disk.append("a", b"2")
    disk.write("a", "xy", at=3)
    disk.write("a", "z", at=7)
    same(disk.read_bytes("a"), b"\xc3\xa91xy\0\0z")
    same((disk.read("a", 1, 2), disk.read("a", 7, 9), disk.read("a", 99)), ("\ufffd1", "z", ""))
    disk.truncate("a", 99)
    same(disk.size("a"), 8)
    disk.truncate("a")
    same(disk.size("a"), 0)
    await raises(TypeError, disk.write, "a", {})
    await raises((TypeError, ValueError), disk.read, "a", -1)


@case
async def lines_end_only_at_a_line_break():
    disk.write("a", "one\u2028\x0c\r1\n\ntwo\r\ntorn")
    same(disk.read_lines("a"), ["one\u2028\x0c\r1", "", "two", "torn"])
    same(disk.read_lines("missing"), [])


@case
async def files_are_renamed_and_deleted_even_during_a_sync():
    disk.write("../b c", "new")
    disk.append("..", "")
    same(disk.list(), ["..", "../b c", "a"])
    syncing = disk.sync("a")
    disk.rename("../b c", "a")
    disk.delete("..")
    await syncing
    same((disk.list(), disk.read("a"), disk.exists("..")), (["a"], "new", False))
    for call in [disk.read, disk.size, disk.truncate, disk.delete, disk.sync]:
        await raises(FileNotFoundError, call, "missing")


@case
async def any_text_is_the_name_of_a_file():
    names = sorted(["", "Tea", "tea", "%54ea", ".DS_Store", "desktop.ini", "draft~", "键" * 29, "x" * 1000])
    for name in names:
        disk.write(name, name)
    disk.rename("a", "y" * 1000)
    disk.delete("y" * 1000)
    same((disk.list(), [disk.read(name) for name in names]), (names, names))


@case
async def none_stands_for_a_default_and_log_takes_the_options_of_print():
    log("a", "line", sep="-", flush=True)
    same((await untyped(rpc)("n1", {"type": "echo"}, None))["type"], "echo_ok")
    same(untyped(disk.read)("tea", None, length=None), "tea")
    same(untyped(crypto.hkdf)("secret", None, info=None), crypto.hkdf("secret"))


@case
async def the_names_of_version_0_1_work():
    untyped(after)(1, step=lambda: inbox.put("old"))
    same((await inbox.take(), await sim.unfold(await sim.fold("tea"))), ("old", b"tea"))


@case
async def bytes_come_back():
    same((sim.pack(258, 3), sim.unpack(b"\xff" * 8), crypto.unhex("0aFF")), (b"\0\1\2", 2**64 - 1, b"\n\xff"))
    packed = await sim.compress("tea" * 9)
    same(await sim.decompress(packed, 27), b"tea" * 9)
    await raises(ValueError, sim.decompress, packed, 26)
    await raises(ValueError, sim.decompress, packed[:-1])
    await raises(ValueError, sim.pack, 256, 1)
    await raises(ValueError, crypto.unhex, "xy")


@case
async def hashes_match_their_standards():
    # These are from FIPS 180, case 2 of RFC 4231, and case 3 of RFC 5869.
    same(crypto.hex(crypto.sha256("abc"))[:8], "ba7816bf")
    same(crypto.hex(crypto.hmac_sha256("Jefe", "what do ya want for nothing?"))[:8], "5bdcc146")
    same(crypto.hex(crypto.hkdf(b"\x0b" * 22, length=42))[-8:], "b61a96c8")
    same((crypto.equal("a", b"a"), crypto.equal("a", "b"), len(crypto.random_bytes(5))), (True, False, 5))


class Link:
    def next(self) -> Link:
        """An annotation may name a class that doesn't exist yet."""
        return self


async def run_cases():
    await sleep(1)
    for function in cases:
        try:
            await function()
            log("HOLDS", function.__name__)
        except Exception as error:
            log("BROKEN", function.__name__, repr(error))
    log("FINISHED")


async def leave_a_task():
    tasks_of_main.append(asyncio.create_task(asyncio.sleep(LONG)))
    await sleep(1)


early_task = asyncio.create_task(asyncio.sleep(LONG))
asyncio.run(leave_a_task())
if node.id == "n1":
    asyncio.run(run_cases())
