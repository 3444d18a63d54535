# Applies a patch of ./patch.rs. The old value stays as it is, and shares its unchanged parts with the new one.

_sim_REPLACE, _sim_OBJECT, _sim_LIST, _sim_DICT, _sim_SET = range(5)


def _sim_patched(old: Any, patch: tuple) -> Any:
    kind, first, second = patch
    if kind == _sim_OBJECT:
        for name, part in second:
            first[name] = _sim_patched(getattr(old, name), part)
        return old._sim_replace(**first)
    if kind == _sim_REPLACE:
        return first
    if kind == _sim_LIST:
        return old[:first] + second
    new = old.copy()
    if kind == _sim_SET:
        for item in first:
            new.remove(item)
        new.update(second)
        return new
    for key in first:
        new.pop(key)
    for key, part in second:
        new[key] = _sim_patched(new.get(key), part)
    return new
