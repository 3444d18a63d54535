# Breaks dicts, lists, tuples and sets into lines. Other values stay on one line, even long strings.
import sys

_BRACKETS = {dict: "{}", list: "[]", tuple: "()", set: "{}"}


def _ordered(keys: Iterable) -> list:
    try:
        return sorted(keys)
    except TypeError:
        return sorted(keys, key=lambda key: (str(type(key)), key if isinstance(key, (int, float, str)) else 0))


class PrettyPrinter:
    def __init__(self, indent: int = 1, width: int = 80, *, stream: Any = None, sort_dicts: bool = True) -> None:
        self._indent, self._width, self._stream, self._sorts = indent, width, stream, sort_dicts

    def _entries(self, value: Any) -> list[tuple[str, object]]:
        if type(value) is not dict:
            return [("", item) for item in value]
        return [(f"{key!r}: ", value[key]) for key in (_ordered(value) if self._sorts else value)]

    def _brackets(self, value: Any) -> tuple[str, str]:
        opening, closing = _BRACKETS[type(value)]
        return opening, ",)" if closing == ")" and len(value) == 1 else closing

    def _line(self, value: Any) -> str:
        if type(value) not in (dict, list, tuple):
            return repr(value)
        opening, closing = self._brackets(value)
        return opening + ", ".join([label + self._line(item) for label, item in self._entries(value)]) + closing

    # `column` is where the value starts, and `following` counts the characters after it on its last line.
    def _block(self, value: Any, column: int, following: int) -> str:
        line = self._line(value)
        if column + len(line) + following <= self._width or type(value) not in _BRACKETS or not value:
            return line
        opening, closing = self._brackets(value)
        entries, column = self._entries(_ordered(value) if type(value) is set else value), column + self._indent
        lines = [
            label + self._block(item, column + len(label), 1 if number < len(entries) else following + len(closing))
            for number, (label, item) in enumerate(entries, 1)
        ]
        return opening.ljust(self._indent) + (",\n" + " " * column).join(lines) + closing

    def pformat(self, object: object) -> str:
        return self._block(object, 0, 0)

    def pprint(self, object: object) -> None:
        (sys.stdout if self._stream is None else self._stream).write(self.pformat(object) + "\n")


def pformat(object: object, *args: int, **options: Any) -> str:
    return PrettyPrinter(*args, **options).pformat(object)


def pprint(object: object, stream: Any = None, *args: int, **options: Any) -> None:
    PrettyPrinter(*args, stream=stream, **options).pprint(object)


def pp(object: object, *args: Any, sort_dicts: bool = False, **options: Any) -> None:
    pprint(object, *args, sort_dicts=sort_dicts, **options)
