# The interpreter has no inheritance, so `class Role(Enum)` runs as a plain class with the decorator
# `Enum._define(names)`. The members are instances of that class, and `Role` is an `EnumType`.
class auto:
    pass


class EnumType:
    def __init__(self, cls: type, names: list[str]) -> None:
        self._class = cls
        self._members = []
        self.__name__ = cls.__name__
        self.__members__ = {}
        for name in names:
            member = self._member(name, getattr(cls, name))
            self.__members__[name] = member
            setattr(self, name, member)
            setattr(cls, name, member)

    def _member(self, name: str, value: object) -> object:
        if isinstance(value, auto):
            value = max([member.value for member in self._members], default=0) + 1
        for member in self._members:
            if member.value == value:
                return member
        args = value if isinstance(value, tuple) else (value,)
        member = self._class(*args) if hasattr(self._class, "__init__") else self._class()
        member.name, member.value = name, value
        self._members.append(member)
        return member

    def __call__(self, value: object) -> object:
        for member in self._members:
            if member is value or member.value == value:
                return member
        raise ValueError(f"{value!r} is not a valid {self.__name__}")

    def __getitem__(self, name: str) -> object:
        return self.__members__[name]

    def __contains__(self, value: object) -> bool:
        return value in self._members or value in [member.value for member in self._members]

    def __iter__(self) -> Iterator:
        return iter(self._members)

    def __len__(self) -> int:
        return len(self._members)

    def __repr__(self) -> str:
        return f"<enum '{self.__name__}'>"


_MEMBER_METHODS = {
    "__str__": lambda self: f"{type(self).__name__}.{self.name}",
    "__repr__": lambda self: f"<{type(self).__name__}.{self.name}: {self.value!r}>",
    "__copy__": lambda self: self,
    "__deepcopy__": lambda self, memo: self,
    "_is_enum_member": True,
}


class Enum:
    def _define(names: list[str]) -> Callable:
        def decorate(cls: type) -> EnumType:
            for name, method in _MEMBER_METHODS.items():
                if not hasattr(cls, name):
                    setattr(cls, name, method)
            return EnumType(cls, names)

        return decorate


def isinstance_(value: object, kind: object) -> bool:
    if isinstance(kind, tuple):
        return any([isinstance_(value, part) for part in kind])
    if kind is Enum:
        return hasattr(value, "_is_enum_member")
    return isinstance(value, kind._class if isinstance(kind, EnumType) else kind)
