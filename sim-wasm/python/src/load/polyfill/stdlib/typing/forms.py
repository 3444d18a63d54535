# The names of `typing` as values, such as in an alias. Names that appear only in annotations need no file.
import collections


class _Form:
    def __init__(self, name: str, cls: object = None) -> None:
        self.__name__ = name
        if cls is not None:
            self._sim_class = cls

    def __getitem__(self, arguments: object) -> "_Form":
        return self

    def __or__(self, other: object) -> "_Form":
        return self

    __ror__ = __or__

    def __instancecheck__(self, value: object) -> bool:
        return isinstance(value, self._sim_class)

    def __repr__(self) -> str:
        return f"typing.{self.__name__}"


def _forms(names: str) -> list:
    return [_Form(name) for name in names.split()]


List, Dict, Set = _Form("List", list), _Form("Dict", dict), _Form("Set", set)
Tuple, FrozenSet, Type = _Form("Tuple", tuple), _Form("FrozenSet", frozenset), _Form("Type")
Deque, Counter = _Form("Deque", collections.deque), _Form("Counter", collections.Counter)
DefaultDict, OrderedDict = _Form("DefaultDict", collections.defaultdict), _Form("OrderedDict")
Any, Optional, Union, Literal, Annotated, Final, ClassVar = _forms("Any Optional Union Literal Annotated Final ClassVar")
Self, Never, NoReturn, TypeAlias, TypeGuard, TypeIs = _forms("Self Never NoReturn TypeAlias TypeGuard TypeIs")
Required, NotRequired, ReadOnly, Concatenate, Unpack = _forms("Required NotRequired ReadOnly Concatenate Unpack")
AnyStr, LiteralString, IO, TextIO, BinaryIO, Pattern, Match = _forms("AnyStr LiteralString IO TextIO BinaryIO Pattern Match")
ContextManager, AsyncContextManager, SupportsInt, SupportsFloat = _forms("ContextManager AsyncContextManager SupportsInt SupportsFloat")
Text = str


def TypeVar(name: str, *constraints: object, **options: object) -> _Form:
    return _Form(name)


ParamSpec = TypeVarTuple = TypeVar


def NewType(name: str, base: object) -> object:
    return final


def cast(kind: object, value: object) -> object:
    return value


def final(value: object) -> object:
    return value


overload = override = no_type_check = final


def assert_never(value: object) -> None:
    raise AssertionError(f"Expected code to be unreachable, but got: {value!r}")
