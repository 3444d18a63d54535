# As CPython does, `sum` carries the rounding error of floats along (Neumaier's compensated summation).
import math


def sum_(items: Iterable, /, start: object = 0) -> object:
    # A range takes no memory, however long it is.
    if type(items) is range and type(start) is int:
        return sum(items, start)
    if type(items) is not list:
        items = list(items)
    total = sum(items, start)
    if type(total) is not float:
        return total
    return math.fsum(items) if start == 0 and _is_exact(items, total) else _compensated(items, start, total)


# For positive numbers of a similar size, the errors add up without an error of their own. The result is then the
# exact sum, rounded once.
def _is_exact(items: list, total: float) -> bool:
    if len(items) < 3 or type(items[0]) is not float or not 0 < total < 2.0**50 or not set(map(type, items)) <= {int, float}:
        return False
    return total * len(items) < min(filter(None, items)) * 2.0**50


def _compensated(items: list, total: object, plain: float) -> float:
    error = 0.0
    for item in items:
        if not isinstance(item, (int, float)) or not isinstance(total, (int, float)):
            return plain
        result = total + item
        if type(total) is float:
            error += (total - result) + item if abs(total) >= abs(item) else (item - result) + total
        total = result
    # After an overflow, the error is infinite or not a number.
    return total + error if error and error - error == 0 else total
