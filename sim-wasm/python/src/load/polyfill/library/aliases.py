# Names that a module has in common with the built-ins.
timeout_error = TimeoutError
