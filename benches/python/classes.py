"""The benchmark appends these unused classes to plain.py."""


class Entry:
    def __init__(self, term: int) -> None:
        self._term = term

    @property
    def term(self) -> int:
        return self._term


class OrderedEntry(Entry):
    def __lt__(self, other: Entry) -> bool:
        return self.term < other.term
