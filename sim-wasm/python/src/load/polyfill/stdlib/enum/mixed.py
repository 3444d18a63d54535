# Enums whose members are also numbers or text.
from enum import Enum


class IntEnum(int, Enum):
    def __str__(self) -> str:
        return str(self._value_)


class StrEnum(str, Enum):
    @staticmethod
    def _generate_next_value_(name: str, start: int, count: int, values: list) -> object:
        return name.lower()

    def __str__(self) -> str:
        return self._value_
