# A node program: a small Redis server that speaks RESP2, for testing clients.
from typing import Any

from sim import node, reply

CRLF = b"\r\n"
values: dict[bytes, bytes] = {}
# Bytes that replace the next response, after which the server ends the connection.
damaged: list[bytes] = []


@node.on("damage")
def on_damage(msg: dict) -> None:
    damaged.append(msg["body"]["text"].encode())
    reply(msg, {"type": "damage_ok"})


def bulk(value: bytes | None) -> bytes:
    return b"$-1\r\n" if value is None else f"${len(value)}\r\n".encode() + value + CRLF


def array(items: list[bytes]) -> bytes:
    return f"*{len(items)}\r\n".encode() + b"".join(items)


def increment(key: bytes, amount: bytes) -> bytes:
    try:
        number = int(values.get(key, b"0").decode()) + int(amount.decode())
    except ValueError:
        return b"-ERR value is not an integer or out of range\r\n"
    values[key] = str(number).encode()
    return f":{number}\r\n".encode()


def execute(words: list[bytes]) -> bytes:
    name, args = b"".join(words[:1]), words[1:]
    if name == b"PING":
        return b"+PONG\r\n"
    if name == b"SET" and len(args) == 2:
        values[args[0]] = args[1]
        return b"+OK\r\n"
    if name == b"GET" and len(args) == 1:
        return bulk(values.get(args[0]))
    if name == b"INCRBY" and len(args) == 2:
        return increment(args[0], args[1])
    if name == b"MGET":
        return array([bulk(values.get(key)) for key in args])
    if name == b"SCAN":
        return array([bulk(b"0"), array([bulk(key) for key in values])])
    # The server has no lists, so it responds to list commands as Redis does for a missing key.
    return {b"LRANGE": array([]), b"LPOP": b"*-1\r\n"}.get(name, b"-ERR syntax error\r\n")


class Session:
    def __init__(self, conn: Any) -> None:
        self.conn, self.buffer = conn, b""
        self.queued: list | None = None  # The commands since MULTI.

    async def read(self, least: int = 0) -> bytes:
        """Returns the bytes before the first CRLF that follows at least so many bytes."""
        while (end := self.buffer.find(CRLF, least)) < 0:
            data = await self.conn.read()
            if not data:
                raise ConnectionError("the client ended the connection")
            self.buffer += data
        line, self.buffer = self.buffer[:end], self.buffer[end + 2:]
        return line

    async def read_command(self) -> list[bytes]:
        line = await self.read()
        if line[:1] != b"*":
            return line.split()  # Redis also accepts inline commands: words with spaces between them.
        words = []
        for _ in range(int(line[1:].decode())):
            header = await self.read()
            length = int(header[1:].decode())
            words.append(await self.read(length))
            if header[:1] != b"$" or len(words[-1]) != length:
                raise ValueError("not a bulk string")
        return words

    def respond(self, words: list[bytes]) -> bytes:
        if words == [b"MULTI"]:
            self.queued = []
            return b"+OK\r\n"
        if self.queued is None:
            return execute(words)
        if words == [b"EXEC"]:
            commands, self.queued = self.queued, None
            return array([execute(command) for command in commands])
        self.queued.append(words)
        return b"+QUEUED\r\n"


@node.accept
async def serve(conn: Any) -> None:
    session = Session(conn)
    try:
        while True:
            try:
                words = await session.read_command()
            except ValueError:
                damaged.append(b"-ERR Protocol error\r\n")
                words = []
            if damaged:
                conn.write(damaged.pop())
                conn.end()
                return
            conn.write(session.respond(words))
    except ConnectionError:
        return
