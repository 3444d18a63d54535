# CPython puts an integer into the slot of its value, so it prints a set of small integers in order.
def ordered(items: object) -> object:
    if not isinstance(items, (set, frozenset)):
        return items
    # The table starts with 8 slots. It grows when it is 60% full, to more than four times its items.
    slots = 8
    while (full := (slots - 1) * 3 // 5 + 1) <= len(items):
        while slots <= full * 4:
            slots *= 2
    if all([type(item) is int and 0 <= item < slots for item in items]):
        return type(items)(sorted(items))
    return items
