# fails: only-differing-leaves
# why: Your order treats some different keys as equal, so their order of arrival changes the hash. Sort the keys as they are.
def build_tree() -> list[str]:
    leaves = [[] for _ in range(LEAVES)]
    for key in sorted(entries, key=lambda key: key.lower()):
        leaves[leaf_of(key)].append(entry_hash(key))
    tree = [""] * FIRST_LEAF + [digest(hashes) for hashes in leaves]
    for i in reversed(range(FIRST_LEAF)):
        tree[i] = digest([tree[2 * i + 1], tree[2 * i + 2]])
    return tree
