# Warnings go to the node's log, without a file and a line. So each text appears once, not once per line.
import re
import sys

_filters = []
_shown = set()


def filterwarnings(action: str, message: str = "", category: type = Warning) -> None:
    _filters.insert(0, (action, message, category))
    _shown.clear()


def simplefilter(action: str, category: type = Warning) -> None:
    filterwarnings(action, "", category)


def warn(message: str | Warning, category: type | None = None, stacklevel: int = 1) -> None:
    warning = message if isinstance(message, Warning) else (category or UserWarning)(message)
    line = f"{type(warning).__name__}: {warning}\n"
    matching = [
        action for action, start, kind in _filters if isinstance(warning, kind) and re.match(start, str(warning), re.I)
    ]
    action = matching[0] if matching else "default"
    if action == "error":
        raise warning
    if action == "always" or (action != "ignore" and line not in _shown):
        _shown.add(line)
        sys.stderr.write(line)
