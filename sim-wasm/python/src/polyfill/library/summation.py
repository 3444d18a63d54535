# As CPython does, `sum` carries the rounding error of floats along (Neumaier's compensated summation).
def sum_(items: Iterable, /, start: object = 0) -> object:
    if type(items) is not list:
        items = list(items)
    total = sum(items, start)
    return _compensated(items, start, total) if type(total) is float else total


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
