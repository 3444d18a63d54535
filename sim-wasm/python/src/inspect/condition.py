# Evaluates a condition whenever a node has changed. ./condition.rs appends the function `_sim_condition`, in which
# names and fields are read through the functions below.

_sim_current = {}


def _sim_name(name: str) -> Any:
    node = _sim_current["node"]
    if name in _sim_copies:
        return _sim_copies[name]
    if hasattr(node, name):
        return getattr(node, name)
    if name == "node":
        return node
    if name == "nodes":
        return list(_sim_copies.values())
    try:
        return eval(name)
    except NameError:
        raise NameError(f"no node has a top-level variable `{name}`")


def _sim_field(owner: Any, name: str) -> Any:
    if isinstance(owner, dict) and name in owner:
        return owner[name]
    owner = _sim_member(owner) if name in ("name", "value") else owner
    if not hasattr(owner, name):
        raise AttributeError(f"there is no variable or field `{name}`")
    return getattr(owner, name)


def _sim_watch() -> None:
    while True:
        name, is_running, _ = _sim_next_update()
        if not is_running:
            _sim_copies.pop(name)
        _sim_current["node"] = _sim_copies.get(name)
        try:
            _sim_result(bool(_sim_condition()))
        except Exception as error:
            _sim_result(f"{type(error).__name__}: {error}")
