# CPython finds nothing in a range that starts after its end. The interpreter finds the empty text there.
_RESULTS = {"count": 0, "endswith": False, "find": -1, "rfind": -1, "startswith": False}


def _search(name: str, call: Callable) -> Callable:
    def method(self: "_Text", part: object, start: int | None, end: int | None = None, /) -> object:
        result, size = call(self.text, part, start, end), len(self.text)
        first = max(size + start, 0) if start is not None and start < 0 else start or 0
        if first <= (size if end is None else len(range(size)[:end])):
            return result
        if name not in _RESULTS:
            raise ValueError("substring not found" if isinstance(self.text, str) else "subsection not found")
        return _RESULTS[name]

    return method


class _Text:
    def __init__(self, text: Any) -> None:
        self.text = text

    count = _search("count", lambda text, *args: text.count(*args))
    endswith = _search("endswith", lambda text, *args: text.endswith(*args))
    find = _search("find", lambda text, *args: text.find(*args))
    index = _search("index", lambda text, *args: text.index(*args))
    rfind = _search("rfind", lambda text, *args: text.rfind(*args))
    rindex = _search("rindex", lambda text, *args: text.rindex(*args))
    startswith = _search("startswith", lambda text, *args: text.startswith(*args))


def extend(value: object) -> object:
    return _Text(value) if isinstance(value, (str, bytes)) else value
