# Other names of built-in exceptions. A connection here has only one kind of error, for which the interpreter
# uses `IsADirectoryError` (see run/prelude/node.py).
IOError = OSError
EnvironmentError = OSError
BrokenPipeError = IsADirectoryError
ConnectionAbortedError = IsADirectoryError
