# fails: recent-only
# why: Your node sees a restart only if a count has fallen, but a faster bucket's growth can hide the fall of a bucket's own requests. Also check that the differences never fall from one bucket to the next.
def increase(old: list[int], new: list[int]) -> list[int]:
    growth = [after - before for before, after in zip(old, new)]
    return new if min(growth) < 0 else growth
