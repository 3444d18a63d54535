# An object whose fields differ for each thread.
from threading import get_ident

_fields = {}


class local:
    def __getattr__(self, name: str) -> object:
        if (self, get_ident(), name) not in _fields:
            raise AttributeError(f"'_thread._local' object has no attribute '{name}'")
        return _fields[self, get_ident(), name]

    def __setattr__(self, name: str, value: object) -> None:
        _fields[self, get_ident(), name] = value
