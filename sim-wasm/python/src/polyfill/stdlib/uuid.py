# Random UUIDs (RFC 9562, version 4). They come from `random`, so a run repeats them.
import random


class UUID:
    def __init__(self, hex: str) -> None:
        self.hex = hex.replace("-", "").lower()
        if len(self.hex) != 32:
            raise ValueError("badly formed hexadecimal UUID string")
        self.bytes = bytes.fromhex(self.hex)
        self.int = int(self.hex, 16)

    def __str__(self) -> str:
        return "-".join([self.hex[:8], self.hex[8:12], self.hex[12:16], self.hex[16:20], self.hex[20:]])

    def __repr__(self) -> str:
        return f"UUID('{self}')"

    def __eq__(self, other: object) -> bool:
        return isinstance(other, UUID) and self.int == other.int

    def __hash__(self) -> int:
        return self.int % 2**61


def uuid4() -> UUID:
    bits = random.getrandbits
    return UUID(f"{bits(48):012x}4{bits(12):03x}{8 + bits(2):x}{bits(60):015x}")
