# A `hash` that gives the same numbers in WebAssembly and natively. The interpreter's own mixes pointer-sized
# values into the hash of big integers, bytes, ranges and objects. Its other results stay as they are.
_PORTABLE_TYPES = ("NoneType", "ellipsis", "builtin_function_or_method", "type", "PosixPath")
_TIME_TYPES = ("date", "datetime", "time", "timedelta", "timezone")

# CPython reduces integers by this prime.
_MODULUS = 2**61 - 1


def _unsalted(text: str) -> int:
    # A node's `hash` salts text, but not inside a set. A set of one has the hash of its member.
    return hash(frozenset([text]))


_SALTS_TEXT = hash("") != _unsalted("")


def _is_own_class(value: object) -> bool:
    return hasattr(value, "__mro__")


def _number_hash(number: object) -> int:
    try:
        whole = int(number)
    except (OverflowError, ValueError):
        return hash(float(number))
    if whole != number or -(2**63) <= whole < 2**63:
        return hash(number)
    return whole % _MODULUS if whole > 0 else hash(-(-whole % _MODULUS))


def _instance_hash(value: object) -> int:
    method = getattr(type(value), "__hash__", None)
    # Only the method that `@dataclass` generates has the class in its name.
    if ".__hash__" in f"{method}":
        return _portable(tuple([getattr(value, name) for name in value.__dataclass_fields__]))
    result = method(value) if method else None
    if isinstance(result, int):
        return _number_hash(result)
    # This raises the error of an unhashable object.
    hash(value)
    return hash((id(value),))


def _other_hash(value: object) -> int:
    kind, number = type(value).__name__, hash(value)
    if kind in _TIME_TYPES:
        return _unsalted(value.isoformat()) if kind == "datetime" and value.tzinfo is None else number
    if kind in _PORTABLE_TYPES and not _is_own_class(value):
        return number
    # Classes, functions and modules are rarely hashed, so one number per type is enough.
    return _unsalted(kind)


def _portable(value: object) -> int:
    if isinstance(value, tuple):
        return hash(tuple([_portable(part) for part in value]))
    if _is_own_class(type(value)):
        return _instance_hash(value)
    if isinstance(value, (str, bytes)):
        return _unsalted(value if isinstance(value, str) else value.hex())
    if isinstance(value, (int, float)) or type(value).__name__ == "Decimal":
        return _number_hash(value)
    if isinstance(value, complex):
        mixed = _number_hash(value.real) + 1_000_003 * _number_hash(value.imag)
        return hash((mixed + 2**63) % 2**64 - 2**63)
    if isinstance(value, frozenset):
        mixed = 0
        for member in value:
            mixed ^= _portable(member)
        return hash(mixed)
    if isinstance(value, range):
        return _portable((len(value), *value[:2]))
    return _other_hash(value)


def hash_(value: object) -> int:
    if isinstance(value, tuple):
        return hash(tuple([hash_(part) for part in value]))
    return hash(value) if _SALTS_TEXT and isinstance(value, (str, bytes)) else _portable(value)
