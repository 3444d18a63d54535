# A name that needs no event loop, so it also works in scenarios.
TimeoutError = _sim_py_aliases.timeout_error
