# fails: percentiles
# why: Your function takes the value at the right position, but of an unsorted list. Sort the values first.
def percentile(values, percent):
    return values[math.ceil(percent * len(values) / 100) - 1]
