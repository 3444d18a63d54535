async def order_history(user):
    orders = await list_orders(user)
    if orders is None:
        return None
    product_ids = [p for o in orders for p in o["products"]]
    products, sellers = await gather(
        load_names("products", product_ids),
        load_names("sellers", [o["seller"] for o in orders]),
    )
    for o in orders:
        o["seller"] = sellers[o["seller"]]
        o["products"] = [products[p] for p in o["products"]]
    return orders


async def one_batch(service, chunk, names):
    records = await batch_get(service, chunk)
    for i in chunk:
        names[i] = UNAVAILABLE if records is None else DELETED
    for r in records or []:
        names[r["id"]] = r["name"]


async def load_names(service, ids):
    todo = sorted(set(ids), reverse=True)
    names = {}
    calls = []
    while todo:
        calls.append(one_batch(service, todo[:MAX_IDS], names))
        todo = todo[MAX_IDS:]
    await gather(*calls)
    return names
