# A result without an ID must not end the loop that reads the connection.
@scenario("A result has no ID, and a call follows", checks=["right-response"], seeds=1)
async def probe_result_without_id():
    linked_cluster(1)
    peer = await FrameClient("n1").connect()
    peer.send({"result": 0})
    peer.send({"id": 7, "method": "echo", "args": {"value": 5, "ms": 0}})
    await sleep(50)
    check("right-response", len(peer.frames) == 1, f"n1 sent {peer.frames} (expected: the result of call 7).")
    activity(peer.conn is not None, "n1 accepted no connection.")
