# `sub` with a function as the replacement.
import re
from typing import Any


def sub(pattern: Any, repl: Any, string: str, count: int = 0, flags: int = 0) -> str:
    return _sim_py_patterns.extend(re.compile(pattern, flags)).sub(repl, string, count)
