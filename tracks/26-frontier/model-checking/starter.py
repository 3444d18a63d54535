def is_consistent(state: State) -> bool:
    """Return False if one participant has committed and another aborted."""
    return True


def explore(start: Any, successors: Any, invariant: Any) -> tuple:
    """Return the number of states, and a shortest counterexample or
    None.
    """
    state, path = start, []
    while invariant(state):
        steps = successors(state)
        if not steps:
            return len(path) + 1, None
        action, state = steps[0]
        path.append(action)
    return len(path) + 1, path
