# Calls `__format__`, which the interpreter ignores.
import re

_PIECE = re.compile(r"\{\{|\}\}|\{([^{}!:.\[]*)([^{}!:]*)(![rsa])?(?::((?:[^{}]|\{[^{}]*\})*))?\}")


def format_(value: object, spec: str = "") -> str:
    if hasattr(type(value), "__format__"):
        return value.__format__(spec)
    # An instance of a subclass of `int` or `float` holds its number in this field.
    number = getattr(value, "_sim_data", None)
    return format(number if spec and isinstance(number, (int, float)) else value, spec)


class _Template:
    def __init__(self, text: str) -> None:
        self.text = text
        self.position = 0

    def format(self, /, *args: object, **kwargs: object) -> str:
        return self._fill(self.text, args, kwargs)

    def _fill(self, text: str, args: tuple, kwargs: dict) -> str:
        result, copied = "", 0
        for piece in _PIECE.finditer(text):
            # Formatting the text in between raises the error for a single brace.
            result += text[copied : piece.start()].format()
            result += piece.group()[0] if piece.group(1) is None else self._field(piece, args, kwargs)
            copied = piece.end()
        return result + text[copied:].format()

    def _field(self, piece: re.Match, args: tuple, kwargs: dict) -> str:
        name, path, conversion, spec = [group or "" for group in piece.groups()]
        if not name:
            name = str(self.position)
            self.position += 1
        value = args[int(name)] if name.isdigit() else kwargs[name]
        for attribute, key in re.findall(r"\.(\w+)|\[([^\]]*)\]", path):
            value = getattr(value, attribute) if attribute else value[int(key) if key.isdigit() else key]
        if conversion:
            value = ("{" + conversion + "}").format(value)
        return format_(value, self._fill(spec, args, kwargs))


def extend(value: object) -> object:
    return _Template(value) if isinstance(value, str) else value
