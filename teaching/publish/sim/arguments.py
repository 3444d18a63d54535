"""Accepts the arguments that the simulator accepts, although the types for editors don't offer them."""
import functools
import inspect
from typing import Any, cast

from .aliases import Handler

# These are the keywords of version 0.1.
OLD_KEYWORDS = {"step": "handler"}


def lenient(function: Handler) -> Handler:
    """`None` stands for a parameter's default, and an old keyword for the new one, unless both are given."""
    signature = inspect.signature(function)

    @functools.wraps(function)
    def call(*arguments: Any, **options: Any) -> Any:
        if not options and all(value is not None for value in arguments):
            return function(*arguments)
        renamed = {OLD_KEYWORDS[name]: value for name, value in options.items() if name in OLD_KEYWORDS}
        options = renamed | {name: value for name, value in options.items() if name not in OLD_KEYWORDS}
        given = signature.bind(*arguments, **options).arguments
        return function(**{name: value for name, value in given.items() if value is not None})

    return cast(Handler, call)
