# A class can't be iterated or return an existing instance. So the name of an enum holds an `EnumType`, and only the
# members are instances of the class.
_classes = _sim_py_classes


class auto:
    pass


def _is_member(name: str, value: object) -> bool:
    is_special = name.startswith("_sim_") or (name.startswith("_") and name.endswith("_"))
    is_method = type(value).__name__ in ("function", "staticmethod_", "classmethod_", "AbstractMethod", "_lru_cache_wrapper")
    return not (is_special or is_method or hasattr(type(value), "__get__"))


class EnumType:
    def __init__(self, cls: type) -> None:
        self._sim_class, self._members, self.__name__, self.__members__ = cls, [], cls.__name__, {}
        cls._sim_public = self
        # A base such as `str` comes first, but a member still prints as one of an enum.
        for name in ("__repr__", "__str__"):
            cls._sim_own[name] = _classes.look_up([cls] + [base for base in cls._sim_mro if hasattr(base, "_sim_place")], name)
        for name in {name: None for base in cls._sim_mro[:-1] for name in base._sim_own}:
            _classes.refresh(cls, name)
            setattr(self, name, getattr(cls, name))
        for name, value in list(cls._sim_own.items()):
            if _is_member(name, value):
                self.__members__[name] = member = self._member(name, value)
                setattr(self, name, member)
                setattr(cls, name, member)

    def _member(self, name: str, value: object) -> object:
        cls, values = self._sim_class, [member._value_ for member in self._members]
        if type(value) is auto:
            generate = _classes.look_up(cls._sim_mro, "_generate_next_value_")
            value = getattr(generate, "__func__", generate)(name, 1, len(values), values)
        args = value if type(value) is tuple else (value,)
        member = (cls.__new__ if hasattr(cls, "__new__") else _classes.stand_in(object).__new__)(cls, *args)
        value = getattr(member, "_value_", getattr(member, "_sim_data", value))
        if value in values:
            return self._members[values.index(value)]
        member.name = member._name_ = name
        member.value = member._value_ = value
        _classes.look_up(cls._sim_mro, "__init__")(member, *args)
        # The host shows this text, because it can't call `__str__`.
        member._sim_message = getattr(member, "_sim_data", f"{self.__name__}.{name}")
        self._members.append(member)
        return member

    def __call__(self, value: object, names: object = None) -> object:
        if names is not None:
            return self._define(value, names.replace(",", " ").split() if isinstance(names, str) else names)
        for member in self._members:
            if member is value or member._value_ == value:
                return member
        member = self._missing_(value)
        if member is None:
            raise ValueError(f"{value!r} is not a valid {self.__name__}")
        return member

    def _define(self, name: str, names: Iterable) -> "EnumType":
        own = names if isinstance(names, dict) else dict([(item, auto()) if isinstance(item, str) else item for item in names])
        return EnumType(_classes.inherit(type(name, (), {}), dict(own), [self._sim_class]))

    def __getitem__(self, name: str) -> object:
        return self.__members__[name]

    def __contains__(self, value: object) -> bool:
        return value in self._members or value in [member._value_ for member in self._members]

    def __iter__(self) -> Iterator:
        return iter([member for member in self._members if member._sim_is_listed()])

    def __reversed__(self) -> Iterator:
        return iter(list(self)[::-1])

    def __len__(self) -> int:
        return len(list(self))

    def __repr__(self) -> str:
        return f"<enum '{self.__name__}'>"

    def __or__(self, other: object) -> object:
        return self._sim_class | getattr(other, "_sim_class", other)

    __ror__ = __or__
