# An object that holds any fields.
class SimpleNamespace:
    def __init__(self, mapping: Any = (), /, **fields: object) -> None:
        for name, value in dict(mapping, **fields).items():
            setattr(self, name, value)

    def __repr__(self) -> str:
        return "namespace(" + ", ".join([f"{name}={value!r}" for name, value in vars(self).items()]) + ")"

    def __eq__(self, other: object) -> bool:
        return isinstance(other, SimpleNamespace) and vars(self) == vars(other)


NoneType = type(None)
