# Translates regular expressions and their replacements for the interpreter (see ../patterns.rs).
import re

# An escape, a character class, or any other character.
_PATTERN_PIECE = re.compile(r"(?s)\\.|\[\^?\]?(?:\\.|[^\]\\])*\]|.")
_ANCHORS = {"$": r"(?:$|(?=\n\z))", r"\Z": r"\z"}

_REPLACEMENT_PIECE = re.compile(r"(?s)\\[1-9][0-9]?|\\.|.")
_ESCAPES = {r"\a": "\a", r"\b": "\b", r"\f": "\f", r"\n": "\n", r"\r": "\r", r"\t": "\t", r"\v": "\v"}


def pattern(text: object) -> object:
    if not isinstance(text, str) or ("$" not in text and r"\Z" not in text):
        return text
    return "".join([_ANCHORS.get(piece, piece) for piece in _PATTERN_PIECE.findall(text)])


def _replacement_piece(piece: str) -> str:
    # The interpreter would read the letters after `\1` as a part of the group's name.
    return f"\\g<{piece[1:]}>" if piece[1:].isdigit() and piece != r"\0" else _ESCAPES.get(piece, piece)


def replacement(text: object) -> object:
    if not isinstance(text, str):
        return text
    return "".join([_replacement_piece(piece) for piece in _REPLACEMENT_PIECE.findall(text)])
