# In a live session, a program without a view shows its top-level variables. This runs after every handler, so it never
# copies a large collection.
_sim_collection_types = (list, tuple, set, frozenset, dict)


def _sim_is_short(value):
    if _sim_isinstance(value, (_sim_int, _sim_float)):
        return -1e15 < value < 1e15
    return value is None or (_sim_isinstance(value, _sim_str) and _sim_len(value) <= 40)


def _sim_collection_text(value):
    size, is_dict = _sim_len(value), _sim_isinstance(value, _sim_dict)
    if size <= 4 and not [part for part in [*value, *(value.values() if is_dict else [])] if not _sim_is_short(part)]:
        text = _sim_repr(value).replace("'", "") if size or _sim_isinstance(value, (_sim_list, _sim_tuple)) else "{}"
        if _sim_len(text) <= 12:
            return text
    return f"{size} {'key' if is_dict else 'item'}{'' if size == 1 else 's'}"


def _sim_default_view():
    view = {}

    def add(name, value):
        if name == "picture" or not name.split(".")[-1][0].islower():
            return
        if _sim_isinstance(value, _sim_collection_types):
            view[name] = _sim_collection_text(value)
        elif _sim_is_short(value):
            view[name] = value

    _sim_variables(add)
    return view


_sim_node._view = _sim_default_view
