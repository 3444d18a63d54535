# Tests the patch `live-reversed`. CPython 3.12 passes these assertions too.
from collections import deque


def rest(iterator):
    try:
        return list(iterator)
    except RuntimeError as error:
        return str(error)


items = [[1], [2], [3]]
backwards = reversed(items)
items[0] = [9]
items.append([4])
assert rest(backwards) == [[3], [2], [9]] and rest(backwards) == []
backwards = reversed(items)
items.pop()
assert rest(backwards) == []
forwards = iter(items)
assert len(rest(forwards)) == 3
items.extend([[5], [6]])
assert rest(backwards) == [] and rest(forwards) == []

queue = deque([[1], [2]])
backwards = reversed(queue)
queue[0] = [9]
assert rest(backwards) == [[2], [9]]
queue.append([3])
assert rest(backwards) == []
backwards = reversed(queue)
queue.rotate()
assert rest(backwards) == "deque mutated during iteration"

table = {"a": [1], "b": [2], "c": [3], "d": [4]}
table.pop("b")
table.pop("d")
keys, values, pairs = reversed(table), reversed(table.values()), reversed(table.items())
table["a"] = [9]
assert rest(keys) == ["c", "a"] and rest(values) == [[3], [9]] and rest(pairs) == [("c", [3]), ("a", [9])]
keys = reversed(table.keys())
table.clear()
assert rest(keys) == "dictionary changed size during iteration"
assert rest(reversed([])) == rest(reversed(deque())) == rest(reversed({})) == []
