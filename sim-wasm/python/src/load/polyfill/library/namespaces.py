# `x.__dict__` is a copy of the fields. This class replaces it where a program changes it directly.
class Namespace:
    def __init__(self, instance: object) -> None:
        self.instance = instance

    def __getitem__(self, name: str) -> object:
        return self.instance.__dict__[name]

    def __setitem__(self, name: str, value: object) -> None:
        self.update({name: value})

    def __delitem__(self, name: str) -> None:
        self.pop(name)

    def __getattr__(self, method: str) -> Callable:
        def change(*args: object, **kwargs: object) -> object:
            fields = self.instance.__dict__
            result = _CHANGES[method](fields, args, kwargs)
            object.__setattr__(self.instance, "__dict__", fields)
            return result

        return change


_CHANGES = {
    "update": lambda fields, args, kwargs: fields.update(*args, **kwargs),
    "setdefault": lambda fields, args, kwargs: fields.setdefault(*args),
    "pop": lambda fields, args, kwargs: fields.pop(*args),
}
