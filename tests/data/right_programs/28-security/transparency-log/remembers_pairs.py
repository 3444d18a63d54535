# Asks for no second proof for heads that it has found consistent.
proved: set[tuple] = set()


def inclusion_root(entry: str, index: int, size: int, proof: list) -> str:
    if size == 1:
        if proof:
            raise ValueError("the proof is too long")
        return leaf_hash(entry)
    *rest, sibling = proof
    k = split(size)
    if index < k:
        return node_hash(inclusion_root(entry, index, k, rest), sibling)
    return node_hash(sibling, inclusion_root(entry, index - k, size - k, rest))


def consistency_roots(old_size: int, size: int, proof: list) -> tuple:
    if old_size == size:
        [shared] = proof
        return shared, shared
    *rest, sibling = proof
    k = split(size)
    if old_size <= k:
        old, new = consistency_roots(old_size, k, rest)
        return old, node_hash(new, sibling)
    old, new = consistency_roots(old_size - k, size - k, rest)
    return node_hash(sibling, old), node_hash(sibling, new)


async def are_consistent(first: dict, second: dict) -> bool:
    old, new = sorted([first, second], key=lambda head: head["size"])
    if old["size"] == new["size"]:
        return old["root"] == new["root"]
    pair = old["size"], old["root"], new["size"], new["root"]
    if pair in proved:
        return True
    proof = await fetch_proof(old, new)
    roots = consistency_roots(old["size"], new["size"], proof)
    if roots == (old["root"], new["root"]):
        proved.add(pair)
    return pair in proved
