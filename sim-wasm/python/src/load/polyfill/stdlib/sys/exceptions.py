# The exception that is being handled. The interpreter has no traceback objects.
def exception() -> BaseException | None:
    try:
        raise
    except BaseException as error:
        return None if f"{error}" == "No active exception to reraise" else error


def exc_info() -> tuple:
    error = exception()
    return (None if error is None else type(error), error, None)
