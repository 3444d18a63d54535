def period(n, loss):
    rounds = math.log(n, 3) + math.log(math.log(n))
    return int(2000 / (2 * rounds / (1 - loss) ** 2))


def percentile(values, percent):
    return sorted(values)[math.ceil(percent * len(values) / 100) - 1]
