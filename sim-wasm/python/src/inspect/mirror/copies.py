# The copies of the nodes. ./patch.rs writes their patches, and ./edits.rs redirects some questions about them to here.
#
# The copy of an object has its fields, but none of its methods. So `len`, `in`, `<` and the like raise a TypeError. Its
# field `_sim_about` has its node, the names of its fields, whether some are missing, its place among equal objects, and its text.
from copy import copy as _sim_shallow_copy

# The program that reads the copies may give these names to its own variables.
_sim_type, _sim_tuple, _sim_list, _sim_dict, _sim_hash, _sim_sorted = type, tuple, list, dict, hash, sorted
_sim_hasattr, _sim_getattr, _sim_setattr = hasattr, getattr, setattr
_sim_SCALARS, _sim_MUTABLES = (str, int, float, bool), (list, dict, set)
_sim_REPLACE, _sim_OBJECT, _sim_LIST, _sim_DICT, _sim_SET = range(5)

_sim_copies = {}
_sim_classes = []
_sim_members = {}
# While the host builds a set or a dict, its keys are known to differ.
_sim_is_copying = False


def _sim_next_update() -> tuple:
    """Returns the name of a node, whether its copy has changed, and what else the host has sent."""
    global _sim_is_copying
    _sim_is_copying = True
    update = _sim_wait_for_update()
    while _sim_type(update) is _sim_list:
        _sim_classes.append(_sim_copy_class(*update))
        update = _sim_wait_for_update(_sim_classes[-1]())
    _sim_is_copying = False
    node, patch, members, rest = update
    for value, name in members:
        _sim_remember_member(value, name)
    if patch:
        _sim_copies[node] = _sim_patched(_sim_copies.get(node), patch)
    return node, patch is not None, rest


def _sim_patched(old: Any, patch: tuple) -> Any:
    """The old value stays as it is, and shares its unchanged parts with the new one."""
    kind, first, second = patch
    if kind == _sim_OBJECT:
        new = _sim_shallow_copy(old)
        for name, value in first:
            _sim_setattr(new, name, value)
        for name, part in second:
            _sim_setattr(new, name, _sim_patched(_sim_getattr(old, name), part))
        return new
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


def _sim_copy_class(name: str, rule: str, has_own_truth: bool) -> type:
    members = {"_sim_rule": rule, "__eq__": _sim_equals, "__hash__": _sim_hash_of, "__repr__": _sim_text_of}
    if has_own_truth:
        members["__bool__"] = lambda copy: _sim_cannot_tell(f"{_sim_noun(copy)} is true")
    return _sim_type(name, (), members)


def _sim_cannot_tell(question: str) -> bool:
    raise TypeError(f"only the node can tell whether {question}")


def _sim_noun(copy: Any) -> str:
    text = copy._sim_about[4]
    if copy._sim_rule != "opaque":
        return f"this `{text}`"
    return "a part that is nested too deeply to copy" if text == "…" else f"`{text}`"


def _sim_shared_fields(one: Any, other: Any) -> list:
    """Returns the values in `one` of the fields that both copies have."""
    return [_sim_getattr(one, name, None) for name in _sim_sorted(one._sim_about[1]) if name in other._sim_about[1]]


def _sim_equals(one: Any, other: Any) -> Any:
    if one is other or other is None or _sim_is_copying:
        return one is other
    rule = one._sim_rule
    if rule != "opaque" and _sim_type(one) is _sim_type(other) and _sim_shared_fields(one, other) == _sim_shared_fields(other, one):
        node, names, is_partial, place, _ = one._sim_about
        other_node, other_names, is_other_partial, other_place, _ = other._sim_about
        if rule == "identity" and node == other_node:
            if names == other_names:
                # Equal objects that a node has at the same time differ. One from an earlier step is known only by its fields.
                return place == other_place or not _sim_are_together(one, other)
        elif not is_partial and not is_other_partial and _sim_sorted(names) == _sim_sorted(other_names):
            return True
    elif rule not in ("own", "opaque"):
        return NotImplemented
    return _sim_cannot_tell(f"{_sim_noun(one)} is equal to the other value")


def _sim_hash_of(copy: Any) -> int:
    """If the fields don't decide, all hashes are the same. So a lookup asks `_sim_equals`."""
    if copy._sim_rule not in ("fields", "member"):
        return 0
    fields = [_sim_getattr(copy, name, None) for name in copy._sim_about[1]]
    return _sim_hash(_sim_tuple([field for field in fields if _sim_type(field) in _sim_SCALARS]))


def _sim_text_of(copy: Any) -> str:
    _, names, _, _, text = copy._sim_about
    if copy._sim_rule == "opaque":
        return text
    if copy._sim_rule == "member":
        return f"{text}.{copy.name}"
    fields = [f"{name}={_sim_getattr(copy, name)!r}" for name in names if _sim_hasattr(copy, name)]
    return f"{text}({', '.join(fields)})"


def _sim_is(one: Any, other: Any) -> bool:
    """One object of a node can have several copies. A copy from an earlier step is only ever itself."""
    if one is other or one is None or other is None:
        return one is other
    rules = [_sim_getattr(value, "_sim_rule", None) for value in (one, other)]
    if "opaque" not in rules:
        if _sim_type(one) is not _sim_type(other):
            return False
        if rules[0] == "member" or _sim_type(one) in _sim_SCALARS:
            return one == other
        if rules[0]:
            may_be_same = f"{_sim_shared_fields(one, other)}" == f"{_sim_shared_fields(other, one)}"
        else:
            may_be_same = _sim_type(one) in _sim_MUTABLES and f"{one}" == f"{other}"
        if not may_be_same:
            return False
    if not _sim_are_together(one, other):
        return False
    return one == other if rules == ["identity", "identity"] else _sim_cannot_tell("these two are the same object")


def _sim_are_together(one: Any, other: Any) -> bool:
    """Returns whether both are parts of one node's latest copy."""
    return True in [_sim_holds(node, one) and _sim_holds(node, other) for node in _sim_copies.values()]


def _sim_holds(value: Any, wanted: Any) -> bool:
    if value is wanted:
        return True
    if _sim_hasattr(value, "_sim_about"):
        parts = _sim_shared_fields(value, value)
    elif _sim_hasattr(value, "_fields") or _sim_type(value) in (*_sim_MUTABLES, _sim_tuple):
        parts = [*value, *value.values()] if _sim_type(value) is _sim_dict else value
    else:
        return False
    return True in [_sim_holds(part, wanted) for part in parts]


def _sim_changeable(owner: Any) -> Any:
    if _sim_hasattr(owner, "_sim_about"):
        raise AttributeError("the copy of an object can't be changed")
    return owner


def _sim_hasattr_of_copy(owner: Any, name: str) -> bool:
    return _sim_hasattr(owner, name) or (_sim_hasattr(owner, "_sim_about") and name in owner._sim_about[1])


def _sim_getattr_of_copy(owner: Any, name: str, *default: Any) -> Any:
    """The default must not stand in for a property."""
    return _sim_getattr(owner, name) if _sim_hasattr_of_copy(owner, name) else _sim_getattr(owner, name, *default)


class _SimMemberOfEnum:
    def __init__(self, value: Any, name: str) -> None:
        self.value, self.name = value, name


class _SimMemberOfSeveralEnums:
    """The value doesn't tell which name is meant."""

    def __init__(self, value: Any) -> None:
        self.value = value


def _sim_remember_member(value: Any, name: str) -> None:
    if _sim_type(value) in _sim_SCALARS:
        known = _sim_members.get(value)
        if known is None:
            _sim_members[value] = _SimMemberOfEnum(value, name)
        elif _sim_getattr(known, "name", None) != name:
            _sim_members[value] = _SimMemberOfSeveralEnums(value)


def _sim_member(value: Any) -> Any:
    return _sim_members.get(value, value) if _sim_members and _sim_type(value) in _sim_SCALARS else value
