# Abstract base classes. ../library/classes.py refuses to instantiate a class that has an abstract method.
from typing import Any

abstractmethod = _sim_py_classes.AbstractMethod


class ABC:
    _sim_is_abc = True

    @classmethod
    def register(cls: Any, subclass: type) -> type:
        accepted = cls._sim_own.get("_sim_accepts", lambda other: False)
        cls._sim_own["_sim_accepts"] = lambda other: accepted(other) or issubclass(other, subclass)
        return subclass


ABCMeta = ABC
