# Files in memory. Line ends are never translated.
SEEK_SET, SEEK_CUR, SEEK_END = 0, 1, 2


class _MemoryFile:
    def __init__(self, content: Any, newline: Any, zero: Any) -> None:
        self._content, self._newline, self._zero = zero[:0] + content, newline, zero
        self._position, self.closed = 0, False

    def getvalue(self) -> Any:
        if self.closed:
            raise ValueError("I/O operation on closed file")
        return self._content

    def read(self, size: int | None = -1) -> Any:
        data = self.getvalue()[self._position : None if size is None or size < 0 else self._position + size]
        self._position += len(data)
        return data

    def readline(self) -> Any:
        end = self.getvalue().find(self._newline, self._position)
        return self.read(-1 if end < 0 else end + 1 - self._position)

    def readlines(self) -> list:
        return list(self)

    def __iter__(self) -> Iterator:
        return iter(self.readline, self._zero[:0])

    def write(self, data: Any) -> int:
        content, start = self.getvalue(), self._position
        # Joining checks the type of the data.
        if data := self._zero[:0] + data:
            self._position += len(data)
            self._content = content[:start].ljust(start, self._zero) + data + content[self._position :]
        return len(data)

    def writelines(self, lines: Iterable) -> None:
        for line in lines:
            self.write(line)

    def tell(self) -> int:
        return self._position

    def seek(self, offset: int, whence: int = 0) -> int:
        if offset < 0 and whence == 0:
            raise ValueError(f"negative seek value {offset}")
        self._position = max(offset + [0, self._position, len(self.getvalue())][whence], 0)
        return self._position

    def truncate(self, size: int | None = None) -> int:
        size = self._position if size is None else size
        self._content = self.getvalue()[:size]
        return size

    def flush(self) -> None:
        pass

    def close(self) -> None:
        self.closed = True

    def __enter__(self) -> Any:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()


class StringIO(_MemoryFile):
    def __init__(self, initial_value: str = "") -> None:
        _MemoryFile.__init__(self, initial_value, "\n", "\0")


class BytesIO(_MemoryFile):
    def __init__(self, initial_bytes: bytes = b"") -> None:
        _MemoryFile.__init__(self, initial_bytes, b"\n", b"\0")
