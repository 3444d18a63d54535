# Evaluates a condition whenever a node has changed. ./condition.rs appends the function `_sim_condition`, in which
# names and fields are read through the functions below. A node and an instance are named tuples here.

_sim_nodes = {}
_sim_current = {}


def _sim_name(name: str) -> Any:
    node = _sim_current["node"]
    if name in _sim_nodes:
        return _sim_nodes[name]
    if hasattr(node, name):
        return getattr(node, name)
    if name == "node":
        return node
    if name == "nodes":
        return list(_sim_nodes.values())
    try:
        return eval(name)
    except NameError:
        raise NameError(f"no node has a top-level variable `{name}`")


def _sim_field(owner: Any, name: str) -> Any:
    if isinstance(owner, dict) and name in owner:
        return owner[name]
    if not hasattr(owner, name):
        raise AttributeError(f"there is no variable or field `{name}`")
    return getattr(owner, name)


async def _sim_watch() -> None:
    while True:
        name, patch = await _sim_next()
        if patch is None:
            _sim_nodes.pop(name, None)
        else:
            _sim_nodes[name] = _sim_patched(_sim_nodes.get(name), patch)
        _sim_current["node"] = _sim_nodes.get(name)
        try:
            _sim_result(bool(_sim_condition()))
        except Exception as error:
            _sim_result(f"{type(error).__name__}: {error}")
