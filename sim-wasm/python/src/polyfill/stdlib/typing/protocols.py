# The base classes of generic classes and of protocols.
from typing import Any


class Generic:
    pass


class Protocol(Generic):
    _sim_is_abc = True


def runtime_checkable(protocol: Any) -> Any:
    names = [name for base in protocol._sim_mro[:-1] for name in base._sim_own if not name.startswith("_sim_")]
    protocol._sim_own["_sim_accepts"] = lambda cls: all([hasattr(cls, name) for name in names])
    return protocol
