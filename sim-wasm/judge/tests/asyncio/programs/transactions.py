# Transactions with Maelstrom's library.
from maelstrom import Error, Node

node = Node()


@node.handler
async def txn(request):
    before = (await node.rpc("lin-kv", {"type": "read", "key": "root"})).get("value", {})
    after, results = dict(before), []
    for function, key, value in request.body["txn"]:
        if function == "append":
            after[str(key)] = after.get(str(key), []) + [value]
        results.append([function, key, after.get(str(key)) if function == "r" else value])
    swap = {"type": "cas", "key": "root", "from": before, "to": after, "create_if_not_exists": True}
    response = await node.rpc("lin-kv", swap)
    if response["type"] == "cas_ok":
        return {"type": "txn_ok", "txn": results}
    return {"type": "error", "code": Error.TXN_CONFLICT if Error(response["code"]).is_definite() else Error.CRASH}


node.run()
