# Ends the program, unless it catches the exception.
def exit(status: object = None, /) -> None:
    raise SystemExit() if status is None else SystemExit(status)
