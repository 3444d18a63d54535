# Stand-ins for base classes such as `dict`, `list` and `int`. An instance keeps the built-in value in `_sim_data`, and
# every method passes the call on to it. The interpreter's methods aren't values, so the methods are made from text.
from collections import Counter, defaultdict, deque
from copy import copy

_classes = _sim_py_classes

_MAPPINGS = (dict, defaultdict, Counter)
_SEQUENCE = "count index"
_LIST = _SEQUENCE + " append clear copy extend insert pop remove reverse"
_DICT = "clear copy get items keys pop popitem setdefault values"
_FROZENSET = "copy difference intersection isdisjoint issubset issuperset symmetric_difference union"
_STR = " capitalize encode endswith find format isalpha isdigit join lower partition replace split startswith strip title upper"
_METHODS = {
    dict: _DICT,
    defaultdict: _DICT,
    Counter: _DICT + " elements most_common subtract total update",
    list: _LIST,
    deque: _LIST + " appendleft extendleft popleft rotate",
    set: _FROZENSET + " add clear discard pop remove update",
    frozenset: _FROZENSET,
    tuple: _SEQUENCE,
    str: _SEQUENCE + _STR,
    int: "",
    float: "",
}
_OPERATORS = dict(zip("add sub mul truediv floordiv mod pow and or xor lshift rshift".split(), "+ - * / // % ** & | ^ << >>".split()))
_COMPARISONS = {"eq": "==", "lt": "<", "le": "<=", "gt": ">", "ge": ">="}
_NUMBERS = {"bool": "D != 0", "int": "int(D)", "float": "float(D)", "neg": "-D", "abs": "abs(D)", "round": "round(D, *a)"}
_COLLECTIONS = {"len": "len(D)", "iter": "iter(D)", "contains": "a[0] in D", "getitem": "D[a[0]]", "reversed": "reversed(D)"}


def data(value: object) -> object:
    return getattr(value, "_sim_data", value)


# The interpreter reads only its own dicts as mappings.
def mapping(value: object) -> object:
    return {key: value[key] for key in value.keys()} if hasattr(type(value), "keys") else value


def deep_data(value: object) -> object:
    if type(value) is str or type(value) is int:
        return value
    value = data(value)
    if isinstance(value, dict):
        return {key if type(key) is str else data(key): deep_data(item) for key, item in value.items()}
    return [deep_data(item) for item in value] if isinstance(value, (list, tuple)) else value


def _forwarders(kind: type) -> dict:
    special = _NUMBERS if kind in (int, float) else _COLLECTIONS
    special = special | {name: f"D {sign} data(a[0])" for name, sign in (_OPERATORS | _COMPARISONS).items()}
    special |= {"r" + name: f"data(a[0]) {sign} D" for name, sign in _OPERATORS.items()}
    special |= {"hash": "hash(D)"} if kind in (int, float, str, tuple, frozenset) else {}
    special |= {int: {"index": "D"}, str: {"str": "D"}}.get(kind, {})
    bodies = {f"__{name}__": body for name, body in special.items()}
    bodies |= {name: f"D.{name}(*a, **k)" for name in _METHODS[kind].split()}
    rows = [f"'{name}': lambda self, /, *a, **k: {body.replace('D', 'self._sim_data')}" for name, body in bodies.items()]
    return eval("{" + ", ".join(rows) + "}", {"data": data})


def _get_item(self: object, key: object) -> object:
    if hasattr(self, "__missing__") and key not in self._sim_data:
        return self.__missing__(key)
    return self._sim_data[key]


def _set_item(self: object, key: object, value: object) -> None:
    self._sim_data[key] = value


def _in_place(change: Callable) -> Callable:
    def operator(self: object, other: object) -> object:
        change(self, other)
        return self

    return operator


def _mutators(kind: type) -> dict:
    members = {"__setitem__": _set_item, "__delitem__": lambda self, key: _sim_py_deletion.Target(self._sim_data)[key].delete()}
    if kind in (dict, defaultdict):
        members["update"] = lambda self, other=(), /, **more: self._sim_data.update(mapping(other), **more)
        members["__ior__"] = _in_place(members["update"])
    if kind in (dict, Counter):
        members["__getitem__"] = _get_item
    if kind in (list, deque):
        members["__iadd__"] = _in_place(lambda self, other: self._sim_data.extend(list(other)))
    if kind is list:
        members["sort"] = lambda self, **options: _set_item(self, slice(None), _sim_py_sorting.sorted_(self._sim_data, **options))
    return {"__ior__": _in_place(lambda self, other: self._sim_data.update(other))} if kind is set else members


def _represent(self: object) -> str:
    value, name = self._sim_data, type(self).__name__
    if type(value) in (dict, list, tuple, str, int, float):
        return repr(value)
    return f"{name}({value!r})" if type(value) is set and value else name + "(" + repr(value).split("(", 1)[1]


def build(kind: object) -> type | None:
    fields = getattr(kind, "_fields", None)
    if fields is None and kind not in _METHODS:
        return None

    def create(self: object, /, *args: object, **kwargs: object) -> None:
        self._sim_data = kind(*[mapping(data(arg)) if kind in _MAPPINGS else arg for arg in args], **kwargs)
        for name, value in zip(fields, self._sim_data) if fields else ():
            setattr(self, name, value)

    own = _forwarders(kind if fields is None else tuple) | {"__repr__": _represent}
    if kind in (*_MAPPINGS, list, deque, set):
        own |= _mutators(kind) | {"_sim_prepare": lambda self, /, *args, **kwargs: create(self), "__init__": create, "__copy__": _copy}
    else:
        own |= {"_sim_prepare": create, "__init__": lambda self, /, *args, **kwargs: None}
    if fields is not None:
        own |= {"_fields": fields, "__match_args__": fields, "_asdict": lambda self: self._sim_data._asdict()}
        own["_replace"] = lambda self, /, **changes: type(self)(*self._sim_data._replace(**changes))
        own["_make"] = _classes.classmethod_(lambda cls, items: cls(*items))
    base = _classes.stand_in(object if fields is None else tuple, build)
    return _classes.inherit(type(kind.__name__, (), {}), own, [base], kind)


def _copy(self: object) -> object:
    cls = type(self)
    hook, cls.__copy__ = cls.__copy__, None
    copied = copy(self)
    cls.__copy__, copied._sim_data = hook, self._sim_data.copy()
    return copied
