# Current weights from large weights must not starve a server once the weights are small.
@scenario("The weights shrink from 100 to 1", checks=["follows-changes"], seeds=1)
async def probe_smaller_weights():
    start_balancers(1, SERVERS, work_ms=5)
    await serve("n1", {"s1": 100, "s2": 100}, 1)
    weights = {"s1": 1, "s2": 1}
    ops, chosen = await serve("n1", weights, 10)
    judge_distance("follows-changes", ops, chosen, weights, lambda gap: gap <= 2, "a difference of at most 2")
    happened(operations=11)
