# Calls the invariants after each step that ./observer.rs reports. ./checker.rs serves the host functions.

_sim_selected = _sim_selection()
_sim_declared = []
_sim_invariants = []
# The file may give these names to its own variables.
_sim_type, _sim_PLAIN, _sim_tuple = type, (str, int, float), tuple
_sim_members = {}


class _SimMemberOfEnum:
    def __init__(self, value: Any, name: str) -> None:
        self.value, self.name = value, name


class _SimMemberOfSeveralEnums:
    """The value doesn't tell which name is meant."""

    def __init__(self, value: Any) -> None:
        self.value = value


def _sim_remember_member(value: Any, name: str) -> None:
    if _sim_type(value) in _sim_PLAIN:
        known = _sim_members.setdefault(value, _SimMemberOfEnum(value, name))
        if getattr(known, "name", None) != name:
            _sim_members[value] = _SimMemberOfSeveralEnums(value)


# ./mod.rs puts this around each value whose `name` or `value` the file reads.
def _sim_member(value: Any) -> Any:
    return _sim_members.get(value, value) if _sim_members and _sim_type(value) in _sim_PLAIN else value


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
    copies = {}
    running, crashed = [], []
    while True:
        patch, enums, (node, members, _sim_step_sent, _sim_step_received, _sim_step_now) = _sim_next_step()
        for value, name in enums:
            _sim_remember_member(value, name)
        if patch:
            copies[node] = _sim_patched(copies.get(node), patch)
        if members:
            running, crashed = members
            _sim_step_crashed = [copies[name] for name in crashed]
        if patch or members:
            _sim_step_nodes = [copies[name] for name in running]
        _sim_step_node = copies[node]
        for name, function, arguments, takes_now, takes_sent, takes_received in _sim_invariants:
            if patch or members or takes_now or (takes_sent and _sim_step_sent) or (takes_received and _sim_step_received):
                try:
                    result = function(*arguments())
                    if result is False:
                        _sim_broken(name, "")
                    elif result is not None and (not result or _sim_type(result) is _sim_tuple):
                        _sim_returned(name, f"{result!r}")
                except AssertionError as error:
                    _sim_broken(name, str(error))
                except Exception as error:
                    _sim_raised(name, f"{type(error).__name__}: {error}".replace("_Sim", ""))
