# Built-in functions that the interpreter lacks, or has only in part.
_CALLABLE_TYPES = ("function", "builtin_function_or_method", "type", "partial", "_lru_cache_wrapper")

object_ = type("object", (), {})


def callable_(value: object) -> bool:
    return type(value).__name__ in _CALLABLE_TYPES or hasattr(getattr(type(value), "_sim_class", type(value)), "__call__")


def bytes_(source: object) -> bytes:
    if hasattr(type(source), "__bytes__"):
        return source.__bytes__()
    if source is None or isinstance(source, (bytes, int, float, str)) or hasattr(type(source), "__index__"):
        return bytes(source)  # pyright: ignore[reportArgumentType]
    digits = []
    for number in source:
        if not isinstance(number, int):
            raise TypeError(f"'{type(number).__name__}' object cannot be interpreted as an integer")
        if not 0 <= number < 256:
            raise ValueError("bytes must be in range(0, 256)")
        digits.append(f"{number:02x}")
    return bytes.fromhex("".join(digits))


def round_(number: object, ndigits: int | None = None) -> object:
    # Formatting rounds the exact value. The interpreter's `round` scales first, which can create a tie.
    if isinstance(number, float) and type(ndigits) is int and 0 < ndigits < 324:
        return float(f"{number:.{ndigits}f}")
    return round(number, ndigits)


def without_end(name: object, characters: str) -> object:
    return name.rstrip(characters) if isinstance(name, str) else name
