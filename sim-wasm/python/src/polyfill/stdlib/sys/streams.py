# Both streams lead to the node's log, as `print` does.
import sys


class _TextIOWrapper:
    encoding = "utf-8"
    closed = False

    def __init__(self, name: str, marker: object) -> None:
        self.name, self._print = name, _sim_py_printing.writer(marker)

    def write(self, text: str) -> int:
        if not isinstance(text, str):
            raise TypeError(f"write() argument must be str, not {type(text).__name__}")
        self._print(text)
        return len(text)

    def writelines(self, lines: list[str]) -> None:
        for line in lines:
            self.write(line)

    def flush(self) -> None:
        pass

    def reconfigure(self, **buffering: object) -> None:
        pass

    def isatty(self) -> bool:
        return False


stdout = _TextIOWrapper("<stdout>", sys.stdout)
stderr = _TextIOWrapper("<stderr>", sys.stderr)
