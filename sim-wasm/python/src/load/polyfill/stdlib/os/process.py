# A node is the only process on its machine, and starts without environment variables.
environ: dict[str, str] = {}


def getenv(key: str, default: object = None) -> object:
    return environ.get(key, default)


def getpid() -> int:
    return 1
