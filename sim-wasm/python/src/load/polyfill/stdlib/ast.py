# Only `literal_eval`. It checks that the text holds nothing but literals, and then evaluates it.
import re
from typing import Any

_STRING = re.compile(r"""(?s)[bBrRuU]{0,2}(?:\'\'\'(?:\\.|.)*?\'\'\'|\"\"\"(?:\\.|.)*?\"\"\"|'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*")""")
_ATOM = re.compile(r"[-+]?\s*(?:\d|\.\d)(?:[eE][-+]|[\da-fA-FxXoOj_.])*|\b(?:True|False|None|set\(\))")
# After strings and other atoms have become `$`, a call, an index or an operator shows in the punctuation.
_NOT_A_LITERAL = re.compile(r"[^\s$,:()\[\]{}]|[$)\]}]\s*[(\[]|[$)\]}]\s*\$")


def literal_eval(text: str) -> Any:
    # Adjacent strings are one string.
    shape = re.sub(r"'(?:\s*')*", "$", _STRING.sub("'", text))
    if "$" in _STRING.sub("", text) or _NOT_A_LITERAL.search(_ATOM.sub("$", shape)):
        raise ValueError(f"malformed node or string: {text!r}")
    return eval(text.strip(), {})
