# Tests the depth that the patch `direct-calls` allows. Only a node has a host, so the judge's tests cover the callback.
def depth(count):
    return count and 1 + max([count - 1], key=depth)


assert depth(40) == 40
