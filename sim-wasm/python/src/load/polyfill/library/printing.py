# The interpreter's `print` accepts only its own two markers as `file`.
def print_(
    *values: object, sep: str | None = None, end: str | None = None, file: Any = None, flush: bool = False
) -> None:
    if not hasattr(file, "write"):
        return print(*values, sep=sep, end=end, file=file)
    text = (" " if sep is None else sep).join([str(value) for value in values])
    file.write(text + ("\n" if end is None else end))
    if flush:
        file.flush()


def writer(marker: object) -> Callable:
    return lambda text: print(text, end="", file=marker)
