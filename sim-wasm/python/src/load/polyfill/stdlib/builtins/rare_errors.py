# Built-in exceptions that the interpreter lacks.
class EOFError(Exception):
    pass


class BufferError(Exception):
    pass


class SystemError(Exception):
    pass


class FloatingPointError(ArithmeticError):
    pass


class BlockingIOError(OSError):
    pass


class InterruptedError(OSError):
    pass
