"""Carries lines of JSON over TCP. Sending never waits: a message to a dead or slow peer is lost."""
import asyncio
import errno
import socket

from . import messages
from .encoding import LINE_BYTES_MAX, decode_line, encode_line
from .process import Refusal, log, spawn
from .settings import FILE, Address, Settings

CONNECT_SECONDS_MAX = 1
# Further messages are lost while this many bytes wait for one receiver.
BACKLOG_BYTES_MAX = 4_000_000
MALFORMED_REQUEST = 12


def listen(name: str, address: Address) -> socket.socket:
    host, port = address
    try:
        return socket.create_server(address, family=socket.AF_INET6 if ":" in host else socket.AF_INET)
    except OSError as error:
        if error.errno == errno.EADDRINUSE:
            raise Refusal(f"Port {port} is in use. Unless {name} is running already, give it another port in {FILE}.") from None
        raise Refusal(f"{name} can't listen on {host}:{port}: {error.strerror}. Correct its address in {FILE}.") from None


def write_or_lose(writer: asyncio.StreamWriter, lines: bytes) -> None:
    if not writer.is_closing() and writer.transport.get_write_buffer_size() < BACKLOG_BYTES_MAX:
        writer.write(lines)


async def read_line(reader: asyncio.StreamReader) -> bytes:
    """Returns nothing at the end of the connection. A crash of the sender can cut off its last line."""
    try:
        return await reader.readuntil(b"\n")
    except (asyncio.IncompleteReadError, OSError):
        return b""
    except asyncio.LimitOverrunError:
        raise ValueError(f"a line may have at most {LINE_BYTES_MAX:,} bytes") from None


class Peer:
    """The connection for messages to one process. The first message opens it, also after it has broken."""

    def __init__(self, address: Address) -> None:
        self.address = address
        self.writer: asyncio.StreamWriter | None = None
        self.backlog = bytearray()

    def send(self, line: bytes) -> None:
        if self.writer:
            return write_or_lose(self.writer, line)
        if not self.backlog:
            spawn(self.connect)
        if len(self.backlog) < BACKLOG_BYTES_MAX:
            self.backlog += line

    async def connect(self) -> None:
        try:
            async with asyncio.timeout(CONNECT_SECONDS_MAX):
                reader, self.writer = await asyncio.open_connection(*self.address)
            write_or_lose(self.writer, bytes(self.backlog))
            if refusal := await reader.read(1000):
                log(f"Port {self.address[1]} refused a message: {refusal!r}")
        except OSError:
            pass  # The peer is down, so its messages are lost.
        finally:
            if self.writer:
                self.writer.close()
            self.writer, self.backlog = None, bytearray()


class Network:
    def __init__(self, name: str, settings: Settings) -> None:
        self.name, self.nodes = name, settings.nodes
        self.listener = listen(name, settings.address_of(name))
        self.peers = {peer: Peer(address) for peer, address in settings.addresses.items()}
        self.clients: dict[str, asyncio.StreamWriter] = {}

    async def serve(self) -> None:
        server = await asyncio.start_server(self.read_connection, sock=self.listener, limit=LINE_BYTES_MAX)
        await server.serve_forever()

    def send(self, dest: str, line: bytes) -> None:
        self.check_name(dest)
        if dest in self.peers:
            self.peers[dest].send(line)
        elif dest in self.clients:
            write_or_lose(self.clients[dest], line)
        else:
            # The client may be connected to another node, which passes the message on.
            for other in self.nodes:
                self.peers[other].send(line)

    def check_name(self, name: str) -> None:
        if name not in self.peers and not name.startswith("c"):
            raise ValueError(f"{FILE} has no process {name!r}, and the name of a client begins with c")

    async def read_connection(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        writer.get_extra_info("socket").setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        try:
            while line := await read_line(reader):
                self.receive(line, writer)
        except ValueError as error:
            # The first wrong line ends the connection, so a web page can't hide a message behind HTTP's headers.
            log(f"Closed a connection: {error}.")
            body = {"type": "error", "code": MALFORMED_REQUEST, "text": str(error)}
            write_or_lose(writer, encode_line({"src": self.name, "dest": "", "body": body}))
        finally:
            self.clients = {name: other for name, other in self.clients.items() if other is not writer}
            writer.close()

    def receive(self, line: bytes, writer: asyncio.StreamWriter) -> None:
        message = decode_line(line)
        src, dest = message["src"], message["dest"]
        self.check_name(src)
        if src not in self.peers:
            self.clients[src] = writer
        if dest == self.name:
            messages.receive(message, line)
        elif src not in self.peers or dest in self.peers:
            raise ValueError(f"this is {self.name}, but the message is for {dest!r}")
        elif dest in self.clients:
            write_or_lose(self.clients[dest], line)
