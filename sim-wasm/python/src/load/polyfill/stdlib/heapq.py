# A binary min-heap in a list. Items that are tied leave it in the same order as in CPython.
def _rise(heap: list, item: object, hole: int, top: int) -> None:
    while hole > top and item < heap[(hole - 1) // 2]:
        parent = (hole - 1) // 2
        heap[hole], heap[parent] = heap[parent], item
        hole = parent


def _sink(heap: list, top: int) -> None:
    # Most items belong near the bottom, so it takes fewer comparisons to go all the way down and back up.
    item, hole, size = heap[top], top, len(heap)
    while (child := 2 * hole + 1) < size:
        if child + 1 < size and not heap[child] < heap[child + 1]:
            child += 1
        heap[hole], heap[child] = heap[child], item
        hole = child
    _rise(heap, item, hole, top)


def heappush(heap: list, item: object) -> None:
    heap.append(item)
    _rise(heap, item, len(heap) - 1, 0)


def heappop(heap: list) -> object:
    last = heap.pop()
    return heapreplace(heap, last) if heap else last


def heapreplace(heap: list, item: object) -> object:
    smallest, heap[0] = heap[0], item
    _sink(heap, 0)
    return smallest


def heappushpop(heap: list, item: object) -> object:
    return heapreplace(heap, item) if heap and heap[0] < item else item


def heapify(heap: list) -> None:
    for top in range(len(heap) // 2 - 1, -1, -1):
        _sink(heap, top)


def nsmallest(n: int, iterable: Iterable, key: Callable | None = None) -> list:
    return sorted(iterable, key=key)[: max(n, 0)]


def nlargest(n: int, iterable: Iterable, key: Callable | None = None) -> list:
    return sorted(iterable, key=key, reverse=True)[: max(n, 0)]


def merge(*iterables: Iterable, key: Callable | None = None, reverse: bool = False) -> Iterator:
    items = [item for iterable in iterables for item in iterable]
    return iter(sorted(items, key=key, reverse=reverse))
