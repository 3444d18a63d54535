# Translates regular expressions and their replacements for the interpreter (see ../patterns.rs).
import re

# An escape, a character class, or any other character.
_PATTERN_PIECE = re.compile(r"(?s)\\.|\[\^?\]?(?:\\.|[^\]\\])*\]|.")
_ANCHORS = {"$": r"(?:$|(?=\n\z))", r"\Z": r"\z"}

_ESCAPE_OR_CHARACTER = re.compile(r"(?s)\\.|.")
_ASCII_CLASSES = {r"\d": "0-9", r"\w": "0-9A-Za-z_", r"\s": r"\x20\t-\r"}
_BOUNDARIES = {r"\b": r"(?:(?<=\w)(?!\w)|(?<!\w)(?=\w))", r"\B": r"(?:(?<=\w)(?=\w)|(?<!\w)(?!\w))"}

_REPLACEMENT_PIECE = re.compile(r"(?s)\\[1-9][0-9]?|\\.|.")
_ESCAPES = {r"\a": "\a", r"\b": "\b", r"\f": "\f", r"\n": "\n", r"\r": "\r", r"\t": "\t", r"\v": "\v"}


def pattern(text: object) -> object:
    if not isinstance(text, str) or ("$" not in text and r"\Z" not in text):
        return text
    return "".join([_ANCHORS.get(piece) or piece for piece in _PATTERN_PIECE.findall(text)])


def _ascii_piece(piece: str) -> str:
    members = _ASCII_CLASSES.get(piece.lower())
    if members is None:
        return piece
    # The interpreter allows a character class inside another one.
    return f"[{members}]" if piece.islower() else f"[^{members}]"


def ascii_only(text: object) -> object:
    if not isinstance(text, str):
        return text
    text = "".join([_BOUNDARIES.get(piece) or piece for piece in _PATTERN_PIECE.findall(text)])
    return "".join([_ascii_piece(piece) for piece in _ESCAPE_OR_CHARACTER.findall(text)])


def _replacement_piece(piece: str) -> str:
    # The interpreter would read the letters after `\1` as a part of the group's name.
    return f"\\g<{piece[1:]}>" if piece[1:].isdigit() and piece != r"\0" else _ESCAPES.get(piece, piece)


def replacement(text: object) -> object:
    if not isinstance(text, str):
        return text
    return "".join([_replacement_piece(piece) for piece in _REPLACEMENT_PIECE.findall(text)])


class _Pattern:
    def __init__(self, compiled: re.Pattern) -> None:
        self.compiled = compiled

    def sub(self, repl: Any, string: str, count: int = 0) -> str:
        if isinstance(repl, str):
            return self.compiled.sub(repl, string, count)
        pieces, copied = [], 0
        for match in list(self.compiled.finditer(string))[: count or None]:
            pieces += [string[copied : match.start()], repl(match) or ""]
            copied = match.end()
        return "".join(pieces) + string[copied:]


# The interpreter's `sub` takes no function as the replacement.
def extend(value: object) -> object:
    return _Pattern(value) if type(value) is re.Pattern else value
