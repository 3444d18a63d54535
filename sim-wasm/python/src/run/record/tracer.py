# Passes the reports of traced statements to the host. ./sites.rs inserts the calls, and appends the tables
# `_sim_scopes` and `_sim_readers`. While `_sim_tracing` is false, a statement only reads that flag.

_sim_locals = locals
_sim_tracing = True
_sim_marks = []
_sim_mark_count = 0


def _sim_mark(site: int, kind: int, scope: int, frame: dict[str, Any]) -> int:
    global _sim_mark_count, _sim_tracing
    local_names, global_names = _sim_scopes[scope]
    shared = {}
    for name in global_names:
        try:
            shared[name] = _sim_readers[name]()
        except _sim_BaseException:
            continue
    _sim_mark_count += 1
    own = {name: frame[name] for name in local_names if name in frame}
    _sim_marks.append((site, kind, _sim_mark_count, own, shared))
    _sim_tracing = _sim_read_marks()
    _sim_marks.clear()
    return _sim_mark_count


def _sim_start_tracing() -> None:
    global _sim_tracing
    _sim_tracing = True
