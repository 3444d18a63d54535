# The coroutine that reports a node's view and state to the host. It is loaded together with node.py.

# The view's fields at the last inspection. A list is stored as its items and the repr of its tail, and any
# other value as its repr.
_sim_last_view = {}

# This many items at the end of a list are compared by repr, because programs mostly mutate recent items.
_sim_tail_length = 8


def _sim_changes(view, fields):
    # This runs after every handler call, and lists may be long. So identical objects count as unchanged,
    # which is cheap. A mutation of an older item is detected when a check runs.
    changes = [[name] for name in _sim_last_view if name not in view]
    for change in changes:
        _sim_last_view.pop(change[0])
    for name, value in view.items():
        if not _sim_isinstance(name, _sim_str):
            _sim_view(view)
        if fields and name not in fields:
            continue
        before = _sim_last_view.get(name)
        if _sim_isinstance(value, _sim_list):
            items, tail = before if _sim_isinstance(before, _sim_tuple) else ([], "")
            count = _sim_len(items)
            old = value[:count]
            is_unchanged = old == items and _sim_repr(old[-_sim_tail_length:]) == tail
            if not is_unchanged or _sim_len(value) != count:
                prefix_len = count if is_unchanged else 0
                _sim_last_view[name] = (value[:], _sim_repr(value[-_sim_tail_length:]))
                changes.append([name, prefix_len, value[prefix_len:]])
        elif _sim_repr(value) != before:
            _sim_last_view[name] = _sim_repr(value)
            changes.append([name, value])
    return {"changes": changes}


async def _sim_inspector():
    while True:
        request = await _sim_next_inspection()
        if request == "state":
            _sim_view(_sim_state())
        elif request == "trace":
            _sim_start_tracing()
        elif _sim_node._view is not None:
            try:
                view = _sim_node._view()
                is_watched = _sim_isinstance(request, _sim_list) and _sim_isinstance(view, _sim_dict)
                _sim_view(_sim_changes(view, request) if is_watched else view)
            except _sim_BaseException as error:
                _sim_last_view.clear()
                _sim_report(error, "view")


def _sim_variable(record, name, read):
    try:
        record(name, read())
    except _sim_NameError:
        return


def _sim_state():
    import random as generator

    parts = [generator.getstate()]
    _sim_variables(lambda name, value: parts.append((name, value)))
    return _sim_repr(parts)
