# Tests the patch `result-of-close`. CPython 3.13 passes these assertions too.
def collect():
    items = []
    try:
        while True:
            items.append((yield))
    except GeneratorExit:
        return items


def outer():
    yield from collect()


def started(generator):
    next(generator)
    generator.send("a")
    return generator


collector = started(collect())
assert collector.close() == ["a"] and collector.close() is None
assert collect().close() is None and started(outer()).close() is None
started(collect())
