# Reports a dict that lacks a key. Only the replay of a KeyError loads this (see ../node/lookups.rs).
_sim_containers = {}


def _sim_note_container(site, container):
    _sim_containers[site] = container
    return container


def _sim_note_key(site, key):
    container = _sim_containers[site]
    try:
        if _sim_type(container) is _sim_dict and key not in container:
            _sim_missing_key(key, _sim_len(container), _sim_list(container)[:100], _sim_path_to(key, container, 3))
    except _sim_BaseException:
        # The host can't be called inside `key=`.
        pass
    return key


def _sim_path_to(key, value, depth):
    if not _sim_isinstance(value, _sim_dict):
        return []
    if key in value:
        return [key]
    for name in _sim_list(value)[:20 if depth else 0]:
        path = _sim_path_to(key, value[name], depth - 1)
        if path:
            return [name] + path
    return []


