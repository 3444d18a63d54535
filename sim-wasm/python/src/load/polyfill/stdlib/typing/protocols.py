# The base classes of generic classes and of protocols.
from abc import ABC
from typing import Any


class Generic:
    def __class_getitem__(cls, arguments: object) -> object:
        return cls


class Protocol(Generic, ABC):
    pass


def runtime_checkable(protocol: Any) -> Any:
    own = [base for base in protocol.__mro__ if base not in Protocol.__mro__]
    unchecked = ("__doc__", "__annotations__", "__abstractmethods__", "__new__", "__class_getitem__")
    names = [name for base in own for name in vars(base) if name not in unchecked]
    _sim_py_classes.accepting.append((protocol.__mro__, lambda cls: all([hasattr(cls, name) for name in names])))
    return protocol
