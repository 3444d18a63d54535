# Calls the invariants after each step that ./observer.rs reports. ./checker.rs serves the host functions.

_sim_selected = _sim_selection()
_sim_declared = []
_sim_invariants = []


def _sim_is_selected(name: str) -> bool:
    _sim_declared.append(name)
    return not _sim_selected or name in _sim_selected


def _sim_register(name: str, parameters: list[str], arguments: Any, function: Any) -> None:
    _sim_takes(parameters)
    _sim_invariants.append((name, function, arguments, "now" in parameters, "sent" in parameters, "received" in parameters))


# ./mod.rs adds these arguments to each `@invariant`. The function `arguments` reads them from `_sim_step_node` and so on.
def _sim_invariant(name: Any, parameters: Any = None, arguments: Any = None) -> Any:
    if arguments is None:
        raise TypeError("write `@invariant` above a function, without brackets")

    def register(function: Any) -> Any:
        if _sim_is_selected(name):
            _sim_checks(name, name)
            _sim_register(name, parameters, arguments, function)
        return function

    return register


def _sim_check_steps() -> None:
    global _sim_step_node, _sim_step_nodes, _sim_step_crashed, _sim_step_sent, _sim_step_received, _sim_step_now
    for name in _sim_selected:
        if name not in _sim_declared:
            raise NameError(f"there is no invariant `{name}`. Available: {', '.join(_sim_declared)}")
    running, crashed = [], []
    while True:
        node, has_changed, (members, _sim_step_sent, _sim_step_received, _sim_step_now) = _sim_next_update()
        if members:
            running, crashed = members
            _sim_step_crashed = [_sim_copies[name] for name in crashed]
        if has_changed or members:
            _sim_step_nodes = [_sim_copies[name] for name in running]
        _sim_step_node = _sim_copies[node]
        for name, function, arguments, takes_now, takes_sent, takes_received in _sim_invariants:
            if has_changed or members or takes_now or (takes_sent and _sim_step_sent) or (takes_received and _sim_step_received):
                try:
                    result = function(*arguments())
                    if result is False:
                        _sim_broken(name, "")
                    elif result is not None and (not result or _sim_type(result) is _sim_tuple):
                        _sim_returned(name, f"{result!r}")
                except AssertionError as error:
                    _sim_broken(name, str(error))
                except Exception as error:
                    _sim_failed(name, f"{type(error).__name__}: {error}".replace("_Sim", ""))
