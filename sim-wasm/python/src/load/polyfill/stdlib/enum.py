# `Enum`. Its subclasses are built by ../library/enum.py.
from typing import Any

auto = _sim_py_enum.auto


class Enum:
    _name_: Any
    _value_: Any
    _sim_build = _sim_py_enum.EnumType

    def __init__(self, *args: object) -> None:
        pass

    @staticmethod
    def _generate_next_value_(name: str, start: int, count: int, values: list) -> object:
        return max(values) + 1 if values else start

    @classmethod
    def _missing_(cls, value: Any) -> object:
        return None

    def _sim_is_listed(self) -> bool:
        return True

    def __str__(self) -> str:
        return f"{type(self).__name__}.{self._name_}"

    def __repr__(self) -> str:
        return f"<{type(self).__name__}.{self._name_}: {self._value_!r}>"

    def __copy__(self) -> "Enum":
        return self

    def __deepcopy__(self, memo: dict) -> "Enum":
        return self


def unique(enum: Any) -> Any:
    aliases = [f"{name} -> {member.name}" for name, member in enum.__members__.items() if name != member.name]
    if aliases:
        raise ValueError(f"duplicate values found in {enum!r}: {', '.join(aliases)}")
    return enum
