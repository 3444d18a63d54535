# `str.maketrans` and `str.translate`.
class _Text:
    def __init__(self, text: Any) -> None:
        self.text = text

    def maketrans(self, old: str | dict, new: str | None = None, deleted: str = "") -> dict:
        if new is not None and len(old) != len(new):
            raise ValueError("the first two maketrans arguments must have equal length")
        pairs = old.items() if new is None else zip(old, map(ord, new))
        table = {ord(key) if isinstance(key, str) else key: value for key, value in pairs}
        return table | {ord(character): None for character in deleted}

    def translate(self, table: dict) -> str:
        parts = [table.get(ord(character), character) for character in self.text]
        return "".join([chr(part) if isinstance(part, int) else part or "" for part in parts])


def extend(value: object) -> object:
    return _Text(value) if value is str or isinstance(value, str) else value
