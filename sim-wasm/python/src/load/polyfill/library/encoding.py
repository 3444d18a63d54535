# Adds `default=` and named tuples to `json.dumps`: values that JSON can't hold are converted first.
def _converted(value: object, default: Callable | None) -> object:
    if value is None or isinstance(value, (str, int, float)):
        return value
    if isinstance(value, dict):
        return {key: _converted(item, default) for key, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [_converted(item, default) for item in value]
    return value if default is None else _converted(default(value), default)


def with_default(dumps: Callable) -> Callable:
    if type(dumps).__name__ != "builtin_function_or_method":
        return dumps
    return lambda obj, *file, default=None, **options: dumps(_converted(obj, default), *file, **options)
