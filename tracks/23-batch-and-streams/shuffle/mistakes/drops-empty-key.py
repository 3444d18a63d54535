# fails: all-values-kept
# why: Your `merge` treats the empty text as no key, so its values are lost. Compare with `None` instead.
def merge(runs: list) -> list:
    groups = {}
    for key, value in heapq.merge(*runs):
        if key:
            groups.setdefault(key, []).append(value)
    return [[key, values] for key, values in groups.items()]
