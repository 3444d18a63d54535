"""Accepts the arguments that the simulator accepts, although the types for editors don't offer them."""
import functools
import inspect
from typing import Any, cast

from .aliases import Handler

# These are the keywords of version 0.1.
OLD_KEYWORDS = {"step": "handler"}


def lenient(function: Handler) -> Handler:
    """`None` stands for a parameter's default, and an old keyword for the new one."""
    signature = inspect.signature(function)

    @functools.wraps(function)
    def call(*arguments: Any, **options: Any) -> Any:
        if not options and all(value is not None for value in arguments):
            return function(*arguments)
        options = {OLD_KEYWORDS.get(name, name): value for name, value in options.items()}
        given = signature.bind(*arguments, **options).arguments
        return function(**{name: value for name, value in given.items() if value is not None})

    return cast(Handler, call)
