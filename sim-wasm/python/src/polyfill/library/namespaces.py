# `vars(x)` and `x.__dict__`. The interpreter can't list the fields of an object, so each assignment records its name.
def vars_(instance: object) -> dict:
    if type(instance) is _sim_py_classes.CLASS and hasattr(instance, "_sim_own"):
        return {name: member for name, member in instance._sim_own.items() if not name.startswith("_sim_")}
    if not hasattr(instance, "_sim_fields"):
        raise TypeError("vars() argument must have __dict__ attribute")
    return {name: getattr(instance, name) for name in instance._sim_fields}


# This replaces `x.__dict__` where a program changes it.
class Namespace:
    def __init__(self, instance: object) -> None:
        self.instance = instance

    def __getitem__(self, name: str) -> object:
        return vars_(self.instance)[name]

    def __setitem__(self, name: str, value: object) -> None:
        _sim_py_classes.set_field(self.instance, name, value)

    def update(self, *args: object, **kwargs: object) -> None:
        for name, value in dict(*args, **kwargs).items():
            self[name] = value

    def setdefault(self, name: str, default: object = None) -> object:
        self[name] = vars_(self.instance).get(name, default)
        return self[name]
