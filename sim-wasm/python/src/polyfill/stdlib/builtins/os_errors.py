# Other names of built-in exceptions. A connection here has only one kind of error.
IOError = OSError
EnvironmentError = OSError
BrokenPipeError = ConnectionError
ConnectionAbortedError = ConnectionError
