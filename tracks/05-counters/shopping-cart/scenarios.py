"""A customer changes one cart at different nodes, which can't always reach each other."""
from lib.crdts import ROUND_MS, Replicas, change_concurrently, skip_minutes
from lib.evidence import happened
from lib.faults import crash
from lib.inputs import large
from sim import heal, net, random, scenario, sleep


def request(item, quantity):
    return {"type": "put_in", "item": item, "quantity": quantity} if quantity else {"type": "take_out", "item": item}


async def split_cart(*entries):
    """Fills the cart on all three nodes, and then cuts n3 off."""
    shop = Replicas(read="view", field="cart")
    for item, quantity in entries:
        await shop.change("n3", "put_in", item=item, quantity=quantity)
    await sleep(ROUND_MS)
    net.partition(["n1", "n2"], ["n3"])
    return shop


async def reconnect():
    await sleep(ROUND_MS)
    await heal(ROUND_MS)


@scenario("Rice is put in on both sides of a partition", checks=["quantities-add-up"], seeds=1)
async def both_put_in():
    shop = await split_cart(("rice", 1))
    await shop.change("n1", "put_in", item="rice", quantity=2)
    await shop.change("n3", "put_in", item="rice", quantity=3)
    await reconnect()
    await shop.expect("quantities-add-up", "The cart had 1 bag of rice. n1 put in 2, and n3 put in 3.", {"rice": 6})
    happened(ok_operations=6, faults=1)


@scenario("Jam is taken out on both sides", checks=["quantities-add-up", "removed-stays-removed"], seeds=1)
async def both_take_out():
    shop = await split_cart(("jam", 2), ("jam", 2), ("oil", 1))
    await shop.expect("quantities-add-up", "n3 put in 2 jars of jam twice, and 1 bottle of oil.", {"jam": 4, "oil": 1})
    for node in ["n1", "n3"]:
        await shop.change(node, "take_out", item="jam")
        await shop.expect("removed-stays-removed", f"{node} took the jam out.", {"oil": 1}, at=node)
    await reconnect()
    await shop.expect("removed-stays-removed", "Both sides took the jam out, and the partition ended.", {"oil": 1})
    await shop.remove_missing("removed-stays-removed", "n2", "take_out", item="figs")
    happened(ok_operations=13, faults=1)


@scenario("One side takes eggs out, while the other restarts and puts more in", checks=["adds-survive"], seeds=1)
async def take_out_and_put_in():
    shop = await split_cart(("eggs", 6))
    await crash("n3", 10)
    await shop.change("n3", "put_in", item="eggs", quantity=4)
    await shop.change("n1", "take_out", item="eggs")
    await reconnect()
    await shop.expect("adds-survive", "n1 took out 6 eggs, while n3 restarted and put in 4 more.", {"eggs": 4})
    happened(ok_operations=6, kills=1)


@scenario("Four nodes change the cart while gossip is lost, duplicated and delayed", checks=["quantities-add-up"])
async def unreliable():
    shop, entries = Replicas(nodes=4, read="view", field="cart"), []
    for _ in range(2):
        entries = await change_concurrently(shop, entries, request)
        totals = {item: sum([quantity for name, quantity in entries if name == item]) for item, _ in entries}
        story = "All nodes changed the cart at once, and the network has worked for 1 s."
        await shop.expect("quantities-add-up", story, totals)
    happened(ok_operations=8, faults=1)


@scenario("An item with many entries is taken out, and similar items come and go", checks=["removed-stays-removed", "quantities-add-up"], seeds=1)
async def many_entries():
    shop, count = Replicas(nodes=2, read="view", field="cart"), large()
    others = {item: random.randint(1000, 5000) for item in ["green", "tea", "green teapot"]}
    for item, quantity in list(others.items()) + [("green tea", 1)] * count:
        shop.caller.send("n1", request(item, quantity))
    await sleep(ROUND_MS)
    await shop.expect("quantities-add-up", f"n1 put in green tea {count} times.", {**others, "green tea": count})
    net.isolate("n2")
    await shop.change("n1", "take_out", item="green tea")
    await skip_minutes(shop.nodes)
    await heal(ROUND_MS)
    story = "n1 put in items with similar names. It took out only the green tea."
    await shop.expect("removed-stays-removed", story, others)
    items = ["green tea", "Tea", "Tea", "tea ", "green tea", "thé: 1", "Tea"]
    for old, new in zip(items, items[1:]):
        await shop.change("n1", "take_out", item=old)
        await shop.change("n1", "put_in", item=new, quantity=2**32)
        await sleep(ROUND_MS)
        await shop.expect("quantities-add-up", f"n1 took out {old!r}, and put in {new!r}.", {**others, new: 2**32})
    happened(operations=3)
