# Exceptions with classes and fields of their own (see ../exceptions.rs).
#
# The interpreter's exception is only a built-in type and a text. So the program sees ordinary objects, and each is
# raised as a carrier: a built-in exception whose text holds the object's number. `gather` keeps only type and text.
import dataclasses
import json

_classes = _sim_py_classes
_CLASS = _classes.CLASS
_isinstance = _sim_py_instances.isinstance_

# An exception that is caught after this many newer ones were raised appears as its carrier.
_CARRIED_MAX = 2000
_MARK = "<_sim_raised "
_carried = {}
_last_number = [0]
# The latest pairs of a built-in exception and its object.
_recent = []
# The key of the latest look-up, because a built-in `KeyError` holds only its text.
_last_key = [""]

# Each class comes before its base.
_BASES = [ArithmeticError, LookupError, RuntimeError, AttributeError, NameError, ValueError, ImportError, OSError]
_BASES += [Exception, BaseException]
_KINDS = [KeyError, IndexError, TypeError, StopIteration, TimeoutError, ZeroDivisionError, OverflowError, AssertionError]
_KINDS += [NotImplementedError, RecursionError, UnboundLocalError, ModuleNotFoundError, FileNotFoundError, FileExistsError]
_KINDS += [IsADirectoryError, PermissionError, SystemExit, KeyboardInterrupt, MemoryError, dataclasses.FrozenInstanceError]
_KINDS = {repr(kind): kind for kind in _KINDS + [json.JSONDecodeError, UnicodeDecodeError, UnicodeEncodeError] + _BASES}


def _set_arguments(self: object, /, *args: object, **kwargs: object) -> None:
    object.__setattr__(self, "args", args)
    if len(args) == 2 and _isinstance(self, OSError):
        self.errno, self.strerror = args
    if args and _isinstance(self, (StopIteration, SystemExit)):
        self.value = self.code = args[0]


def _initialize(self: object, /, *args: object, **kwargs: object) -> None:
    if kwargs:
        raise TypeError(f"{type(self).__name__}() takes no keyword arguments")
    _set_arguments(self, *args)


def _arguments(self: object) -> str:
    return getattr(self, "_sim_key", None) or ", ".join([repr(arg) for arg in self.args])


def _text(self: object) -> str:
    if len(self.args) == 1:
        return _arguments(self) if _isinstance(self, KeyError) else str(self.args[0])
    if len(self.args) == 2 and _isinstance(self, OSError):
        return f"[Errno {self.errno}] {self.strerror}"
    return str(self.args) if self.args else ""


_MEMBERS = {
    BaseException: {
        "_sim_prepare": _set_arguments,
        "__init__": _initialize,
        "__str__": _text,
        "__repr__": lambda self: f"{type(self).__name__}({_arguments(self)})",
        "with_traceback": lambda self, traceback: self,
        "add_note": lambda self, note: setattr(self, "__notes__", [*getattr(self, "__notes__", []), note]),
        "__cause__": None,
        "__context__": None,
        "__traceback__": None,
    },
    OSError: {"errno": None, "strerror": None},
    StopIteration: {"value": None},
    SystemExit: {"code": None},
}


def build(kind: object) -> type | None:
    # Of the built-in classes, only those of exceptions lack a name.
    if type(kind) is not _CLASS or hasattr(kind, "__name__"):
        return None
    bases = [base for base in _BASES if base is not kind and isinstance(kind(), base)]
    name = "ConnectionError" if kind is IsADirectoryError else type(kind()).__name__
    own = _MEMBERS.get(kind, {}) | {"_sim_carrier": kind}
    return _classes.inherit(type(name, (), {}), own, [_classes.stand_in((bases or [object])[0], build)], kind)


def create(kind: object) -> object:
    return _classes.stand_in(kind, build)


def _remember(carrier: BaseException, error: object) -> None:
    _recent.insert(0, (carrier, error))
    _recent[8:] = []


def _current() -> object:
    try:
        raise
    except BaseException as carrier:
        is_absent = isinstance(carrier, RuntimeError) and str(carrier) == "No active exception to reraise"
        return None if is_absent else unwrap(carrier)


def carry(error: object, *cause: object) -> object:
    error = unwrap(create(error)() if type(error) is _CLASS else error)
    if not hasattr(error, "_sim_carrier"):
        return error
    if cause:
        object.__setattr__(error, "__cause__", create(cause[0])() if type(cause[0]) is _CLASS else cause[0])
    if (context := _current()) not in (None, error):
        object.__setattr__(error, "__context__", context)
    text = str(error)
    is_unchanged = hasattr(error, "_sim_raised") and error._sim_message == text
    object.__setattr__(error, "_sim_message", text)
    if hasattr(error, "_sim_original"):
        return error._sim_original
    if is_unchanged and not cause:
        # The earlier carrier has the traceback.
        carrier = error._sim_raised
    elif error._sim_public is error._sim_carrier and not cause and [type(arg) for arg in error.args] in ([], [str]):
        carrier = error._sim_carrier(*error.args)
    else:
        number = _last_number[0] = _last_number[0] + 1
        _carried[number] = error
        _carried.pop(number - _CARRIED_MAX, None)
        carrier = error._sim_carrier(f"{_MARK}{number} {type(error).__name__}>{text}")
    object.__setattr__(error, "_sim_raised", carrier)
    _remember(carrier, error)
    return carrier


def unwrap(carrier: object) -> object:
    if not isinstance(carrier, BaseException):
        return carrier
    for known, error in _recent:
        if known is carrier:
            return error
    args = carrier.args
    if args and args[0].startswith(_MARK) and (number := int(args[0].split()[1])) in _carried:
        return _carried[number]
    if isinstance(carrier, KeyError) and args == (str(_last_key[0]),):
        args = (_last_key[0],)
    kind = _KINDS.get(repr(type(carrier))) or [base for base in _BASES if isinstance(carrier, base)][0]
    error = create(kind)(*args)
    if isinstance(carrier, KeyError) and args == (str(carrier),):
        # The key isn't text, and only its `repr` is known.
        error._sim_key = args[0]
    error._sim_original, error._sim_message = carrier, str(error)
    _remember(carrier, error)
    return error


# `except Refused` runs as `except matching(Refused)`.
def matching(kind: object) -> object:
    try:
        raise
    except BaseException as carrier:
        error = unwrap(carrier)
    if _isinstance(error, kind):
        return BaseException
    # The interpreter also knows the exceptions of its modules.
    kinds = kind if type(kind) is tuple else (kind,)
    return tuple([kind for kind in kinds if not hasattr(kind, "_sim_mro")]) if hasattr(error, "_sim_original") else ()


def exit_method(method: Callable) -> Callable:
    def __exit__(self: object, kind: object, error: object, traceback: object) -> object:
        error = unwrap(error)
        return method(self, getattr(error, "_sim_public", None), error, traceback)

    return __exit__


def key(value: object) -> object:
    _last_key[0] = value
    return value
