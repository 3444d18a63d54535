def intersect(intervals, needed):
    events = []
    for low, high in intervals.values():
        events.append((low, 0))
        events.append((high, 1))
    depth = 0
    good = []
    for time, is_end in sorted(events):
        if not is_end:
            depth += 1
        if depth >= needed:
            good.append(time)
        if is_end:
            depth -= 1
    if len(good) == 0:
        return None
    return (good[0], good[-1])


def select_time(intervals, faulty):
    n = len(intervals)
    if n < 2 * faulty + 1:
        return None
    return intersect(intervals, n - faulty)


def falsetickers(intervals, agreed):
    out = []
    for name in sorted(intervals, reverse=True):
        low, high = intervals[name]
        if high < agreed[0] or low > agreed[1]:
            out.append(name)
    return out
