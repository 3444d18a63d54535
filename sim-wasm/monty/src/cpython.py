"""Prints the table of `cpython.rs`: python3.14 cpython.py > cpython.txt"""

import importlib
import inspect
import os
import re
import sys
import threading
from collections import defaultdict
from typing import Any

# The modules that programs can import.
MODULES = """abc array ast asyncio asyncio.exceptions asyncio.locks asyncio.queues base64 binascii bisect builtins collections
collections.abc contextlib copy csv dataclasses datetime decimal enum functools hashlib heapq hmac io itertools json logging math
numbers operator os os.path pathlib posixpath pprint queue random re secrets select statistics string struct sys threading time
tomllib traceback types typing unicodedata unittest uuid warnings zlib""".split()

# Programs get no instances of these modules' classes, so their members would only make the download larger.
WITHOUT_CLASSES = {"ast", "os", "os.path", "posixpath", "select", "statistics", "traceback", "typing", "warnings"}

# Our library has no class of these names, and each has hundreds of members.
LEFT_OUT = {"BaseEventLoop", "_UnixSelectorEventLoop", "FunctionTestCase", "IsolatedAsyncioTestCase", "UserString", "EnumCheck"}
LEFT_OUT |= {"FlagBoundary", "Path", "PurePath", "PurePosixPath", "PureWindowsPath", "WindowsPath"}

# Our library asks classes for these names, which must not count as refusals.
PROBES = {"__subclasshook__", "__abstractmethods__"}

# These names work, but not even `__all__` lists them.
DEPRECATED = {"asyncio": ["AbstractEventLoopPolicy", "DefaultEventLoopPolicy"]}

# Each key is a module and one of its classes. The names of the module itself have the class "".
table: dict[tuple[str, str], dict[str, str]] = defaultdict(dict)


def parameters_of(function: Any) -> list[inspect.Parameter]:
    text = getattr(function, "__text_signature__", None)
    if isinstance(text, str) and "<unrepresentable>" in text:
        # `inspect` gives up on a default that has no name, as in `bytes.hex`.
        header = re.sub(r"\$(module|type),( /,)? ?", "", text).replace("$", "")
        function = eval("lambda " + re.sub(r"=[^,]*", "=None", header[1:-1]) + ": None")
    return list(inspect.signature(function).parameters.values())


def signature(function: Any, has_self: bool) -> str:
    try:
        parameters = parameters_of(function)
    except (SyntaxError, TypeError, ValueError):
        return "(?"
    if has_self and parameters and parameters[0].kind != inspect.Parameter.VAR_POSITIONAL:
        parameters.pop(0)
    # A function with `**options` passes them on, so we can't tell which of them CPython accepts.
    forms = {"POSITIONAL_ONLY": "", "POSITIONAL_OR_KEYWORD": "{}", "VAR_POSITIONAL": "*", "KEYWORD_ONLY": "={}"}
    entries = [forms[parameter.kind.name].format(parameter.name) for parameter in parameters if parameter.kind.name in forms]
    required = [parameter for parameter in parameters if parameter.kind.name.startswith("POS") and parameter.default is parameter.empty]
    return "(" + ",".join([str(len(required)), *entries])


def is_listed(cls: type, name: str) -> bool:
    # Only `object` and `BaseException` list the names that all their subclasses inherit.
    base = BaseException if issubclass(cls, BaseException) and cls is not BaseException else object
    if cls is not object and hasattr(base, name) and (name not in vars(cls) or name in ("__doc__", "__new__")):
        return False
    return not name.startswith("__") or name in ("__next__", "__call__") or cls.__module__ in ("builtins", "collections")


def add_class(cls: type, module: str, class_name: str) -> None:
    members = table[module.split(".")[0], class_name]
    fields = [name for base in cls.__mro__ for name in vars(base).get("__static_attributes__", ())]
    members |= {name: name for name in fields if not name.startswith("__")}
    for name in sorted(set(dir(cls)) - PROBES):
        if not is_listed(cls, name):
            continue
        member = inspect.getattr_static(cls, name, None)
        if name == "__class__" or not inspect.isroutine(getattr(cls, name, None)):
            members[name] = name
        elif name.startswith("_") and name != "__call__":
            members[name] = f"{name}(?"
        elif type(member).__name__ in ("classmethod", "classmethod_descriptor", "staticmethod", "builtin_function_or_method"):
            members[name] = f"^{name}{signature(getattr(cls, name), False)}"
        else:
            members[name] = name + signature(getattr(cls, name), True)


def add_module(module_name: str) -> None:
    module = importlib.import_module(module_name)
    members = table[module_name, ""]
    # A module's `__getattr__` can offer names that `vars` lacks.
    members |= {name: name for name in [*getattr(module, "__all__", []), *DEPRECATED.get(module_name, []), *vars(module)]}
    for name, member in list(vars(module).items()):
        is_class = inspect.isclass(member)
        if name.startswith("_") or not callable(member) or (is_class and module_name in WITHOUT_CLASSES):
            continue
        members[name] = name + signature(member, False)
        if not is_class:
            continue
        home = member.__module__.lstrip("_").split(".")[0]
        if home == module_name.split(".")[0] or home not in MODULES:
            add_class(member, module_name, name)
        elif module_name == "types":
            add_class(member, home, member.__name__)


def add_fields(value: object, module: str) -> None:
    """Adds a value's class, and the fields that only its instances have."""
    add_class(type(value), module, type(value).__name__)
    table[module, type(value).__name__] |= {name: name for name in getattr(value, "__dict__", {}) if not name.startswith("__")}


def samples() -> list[object]:
    import collections
    import csv
    import functools
    import hashlib
    import json
    import logging
    import tomllib

    containers = [[], (), {}, set(), "", "é", b"", range(0), collections.deque(), {}.values(), {}.items()]
    return [
        *[iter(container) for container in containers],
        iter(int, 1),
        *[{}.keys(), {}.values(), {}.items(), re.match("", ""), functools.cache(len), sys.stdout],
        *[hashlib.sha256(), hashlib.shake_128(), hashlib.blake2b(), hashlib.blake2s(), csv.reader([]), csv.writer(sys.stdout)],
        *[json.JSONDecodeError("", "", 0), tomllib.TOMLDecodeError("", "", 0), re.PatternError("")],
        *[logging.Logger(""), logging.StreamHandler(), logging.makeLogRecord({})],
    ]


assert sys.version_info[:2] == (3, 14) and os.name == "posix"
for module_name in MODULES:
    add_module(module_name)
for sample in samples():
    add_fields(sample, type(sample).__module__.lstrip("_").split(".")[0].replace("blake2", "hashlib"))
# Our library has its own classes for these.
add_fields(sys.stdout, "sys")
add_class(type(threading.RLock()), "threading", "RLock")
table["builtins", ""] |= {name: name for name in ["__class__", "__builtins__", "__file__"]}
table["stdlib", ""] = {name: name for name in [*sys.stdlib_module_names, "__main__"] if not re.match(r"_[^_]", name) or name == "_thread"}
for module_name, owner in sorted(table, key=lambda key: key[::-1]):
    members = table[module_name, owner]
    if members and owner not in LEFT_OUT:
        print(f"{module_name}:{owner}", *[members[name] for name in sorted(members)])
