# A program can't see the frames of an exception, so a traceback has only its first and its last line.
import sys


def format_exception_only(error: object, value: object = None) -> list[str]:
    error = error if value is None else value
    text = str(error)
    return [type(error).__name__ + (f": {text}\n" if text else "\n")]


def format_exception(error: object, value: object = None, tb: None = None) -> list[str]:
    heading = [] if error is None else ["Traceback (most recent call last):\n"]
    return heading + format_exception_only(error, value)


def format_exc(limit: int | None = None) -> str:
    return "".join(format_exception(sys.exception()))


def print_exception(error: object, value: object = None, tb: None = None, *, file: Any = None) -> None:
    (sys.stderr if file is None else file).write("".join(format_exception(error, value)))


def print_exc(limit: int | None = None, file: Any = None) -> None:
    print_exception(sys.exception(), file=file)
