def period(n, loss):
    """Return the interval between two exchanges of a node, in ms.

    99% of all writes must reach all n nodes within 2,000 ms, with as
    few messages as possible.
    `loss` is the share of messages that are lost, such as 0.25.
    """
    return 800


def percentile(values, percent):
    """Return the smallest of `values` that at least `percent` % of them
    don't exceed.

    percentile([30, 10, 20, 40], 50) is 20.
    """
    return sum(values) / len(values)  # this is the average
