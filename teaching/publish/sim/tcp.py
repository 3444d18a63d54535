"""Carries lines of JSON over TCP. Sending never waits: a message to a dead or slow peer is lost."""
import asyncio
import errno
import socket
import sys
from collections import Counter
from contextlib import suppress

from . import client, identity, messages
from .aliases import Message
from .encoding import LINE_BYTES_MAX, ErrorCode, decode_line, encode_line
from .event_loop import loop
from .process import Refusal, log
from .settings import FILE, Settings

CONNECT_SECONDS_MAX = 1
ACCEPT_RETRY_SECONDS = 0.1
# A client that has closed its sending side gets this long for each further response.
LINGER_SECONDS = 10
# Further messages are lost while this many bytes wait for one receiver.
BACKLOG_BYTES_MAX = 4_000_000
# macOS allows no more open files than this.
DESCRIPTORS_MAX = 10_240
# Incoming connections leave this many descriptors for the node's files, and for Python itself.
SPARE_DESCRIPTORS = 48


def listen(name: str, settings: Settings) -> socket.socket:
    host, port = address = settings.address_of(name)
    try:
        return socket.create_server(address, family=socket.AF_INET6 if ":" in host else socket.AF_INET, backlog=socket.SOMAXCONN)
    except OSError as error:
        if error.errno == errno.EADDRINUSE:
            raise Refusal(client.describe_used_port(settings, name)) from None
        raise Refusal(f"{name} can't listen on {host}:{port}: {error.strerror}. Correct its address in {FILE}.") from None


def raise_descriptor_limit() -> int:
    """Returns how many files and sockets this process can have open."""
    if sys.platform == "win32":
        return 512
    import resource
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    with suppress(ValueError, OSError):
        if 0 <= soft < DESCRIPTORS_MAX:
            wanted = DESCRIPTORS_MAX if hard == resource.RLIM_INFINITY else min(hard, DESCRIPTORS_MAX)
            resource.setrlimit(resource.RLIMIT_NOFILE, (wanted, hard))
            return wanted
    return DESCRIPTORS_MAX if soft == resource.RLIM_INFINITY else soft


def write_or_lose(writer: asyncio.StreamWriter, lines: bytes) -> None:
    if not writer.is_closing() and writer.transport.get_write_buffer_size() < BACKLOG_BYTES_MAX:
        writer.write(lines)


async def read_line(reader: asyncio.StreamReader) -> bytes:
    """Returns nothing at the end of the connection. The last line may lack its line break."""
    try:
        return await reader.readline()
    except OSError:
        return b""
    except ValueError:
        raise ValueError(f"a line may have at most {LINE_BYTES_MAX:,} bytes") from None


class Peer:
    """The connection for messages to one process. The first message opens it, also after it has broken."""

    def __init__(self, name: str, settings: Settings) -> None:
        self.name, self.settings = name, settings
        self.writer: asyncio.StreamWriter | None = None
        self.backlog = bytearray()
        self.latest_problem: str | None = None

    def send(self, line: bytes) -> None:
        if self.writer:
            return write_or_lose(self.writer, line)
        if not self.backlog:
            loop.create_hidden_task(self.connect())
        if len(self.backlog) < BACKLOG_BYTES_MAX:
            self.backlog += line

    async def connect(self) -> None:
        writer = None
        try:
            async with asyncio.timeout(CONNECT_SECONDS_MAX):
                reader, writer = await asyncio.open_connection(*self.settings.address_of(self.name))
            await self.greet(reader, writer)
            self.writer, self.latest_problem = writer, None
            write_or_lose(writer, bytes(self.backlog))
            if refusal := await reader.read(1000):
                log(f"{self.name} refused a message: {refusal!r}")
        except identity.Stranger as problem:
            if str(problem) != self.latest_problem:
                log(f"The messages to {self.name} are lost. {problem}")
            self.latest_problem = str(problem)
        except OSError:
            pass  # The peer is down, so its messages are lost.
        finally:
            if writer:
                writer.close()
            self.writer, self.backlog = None, bytearray()

    async def greet(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        is_local = identity.is_local(writer.get_extra_info("socket"))
        writer.write(client.request_line(self.name, identity.greeting(self.settings)))
        try:
            response = client.response_in(await read_line(reader))
        except ValueError:
            response = {}
        identity.expect_member(self.settings, self.name, response, is_local)


class Connection:
    """A connection that a client or another process has opened."""

    def __init__(self, writer: asyncio.StreamWriter, is_local: bool) -> None:
        self.writer, self.is_local = writer, is_local
        # This stays None until the other end has greeted or sent as a process.
        self.is_member: bool | None = None
        self.client_names: set[str] = set()
        # The key is the text of a request's msg_id.
        self.open_requests: Counter[str] = Counter()
        self.has_responded = asyncio.Event()

    def send(self, message: Message, line: bytes) -> None:
        write_or_lose(self.writer, line)
        request = repr(message["body"].get("in_reply_to"))
        if request in self.open_requests:
            self.open_requests[request] -= 1
            if not self.open_requests[request]:
                del self.open_requests[request]
            self.has_responded.set()

    async def wait_for_responses(self) -> None:
        """`nc -N` and `socat` close their sending side at once, and still read."""
        with suppress(TimeoutError):
            while self.open_requests and not self.writer.is_closing():
                self.has_responded.clear()
                await asyncio.wait_for(self.has_responded.wait(), LINGER_SECONDS)


class Network:
    def __init__(self, name: str, settings: Settings) -> None:
        self.name, self.settings = name, settings
        self.listener = listen(name, settings)
        self.peers = {peer: Peer(peer, settings) for peer in settings.addresses}
        self.clients: dict[str, Connection] = {}
        self.latest_problem: str | None = None

    async def serve(self) -> None:
        """Further connections wait in the system's queue, so that a crowd of clients can't make a write fail."""
        free = asyncio.Semaphore(max(raise_descriptor_limit() - SPARE_DESCRIPTORS - len(self.peers), len(self.peers) + 1))
        self.listener.setblocking(False)
        while True:
            await free.acquire()
            try:
                accepted, _ = await loop.sock_accept(self.listener)
            except OSError:
                free.release()
                await asyncio.sleep(ACCEPT_RETRY_SECONDS)
            else:
                loop.create_hidden_task(self.serve_connection(accepted)).add_done_callback(lambda _: free.release())

    def send(self, message: Message, line: bytes) -> None:
        self.check_name(message["dest"])
        loop.call_in_own_thread(self.route, message, line)

    def route(self, message: Message, line: bytes) -> None:
        dest = message["dest"]
        if dest in self.peers:
            self.peers[dest].send(line)
        elif dest in self.clients:
            self.clients[dest].send(message, line)
        else:
            # The client may be connected to another node, which passes the message on.
            for other in self.settings.nodes:
                self.peers[other].send(line)

    def check_name(self, name: str) -> None:
        if name not in self.peers and not name.startswith("c"):
            raise ValueError(f"{FILE} has no process {name!r}, and the name of a client begins with c")

    async def serve_connection(self, accepted: socket.socket) -> None:
        # The other end can vanish at any moment.
        with accepted, suppress(OSError):
            accepted.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            is_local = identity.is_local(accepted)
            reader, writer = await asyncio.open_connection(sock=accepted, limit=LINE_BYTES_MAX)
            connection = Connection(writer, is_local)
            try:
                await self.read_messages(reader, connection)
            finally:
                for name in connection.client_names:
                    if self.clients.get(name) is connection:
                        del self.clients[name]
                writer.close()
                await writer.wait_closed()

    async def read_messages(self, reader: asyncio.StreamReader, connection: Connection) -> None:
        try:
            while line := await read_line(reader):
                if connection.is_member and not line.endswith(b"\n"):
                    break  # The sender has crashed in the middle of a line.
                self.receive(line.removesuffix(b"\n") + b"\n", connection)
        except ValueError as error:
            # The first wrong line ends the connection, so a web page can't hide a message behind HTTP's headers.
            if str(error) != self.latest_problem:
                log(f"Closed a connection: {error}.")
            self.latest_problem = str(error)
            body = messages.error_body(ErrorCode.MALFORMED_REQUEST, str(error))
            write_or_lose(connection.writer, encode_line({"src": self.name, "dest": "", "body": body}))
        else:
            await connection.wait_for_responses()

    def receive(self, line: bytes, connection: Connection) -> None:
        message = decode_line(line)
        src, dest = message["src"], message["dest"]
        self.check_name(src)
        if identity.is_greeting(message["body"]):
            return self.welcome(message, connection)
        if src in self.peers:
            self.expect_member(src, connection)
        else:
            self.clients[src] = connection
            connection.client_names.add(src)
            if "in_reply_to" not in message["body"]:
                connection.open_requests[repr(message["body"].get("msg_id"))] += 1
        if dest == self.name:
            messages.receive(message, line)
        elif src not in self.peers or dest in self.peers:
            raise ValueError(f"this is {self.name}, but the message is for {dest!r}")
        elif dest in self.clients:
            self.clients[dest].send(message, line)

    def welcome(self, greeting: Message, connection: Connection) -> None:
        connection.is_member = identity.is_member(self.settings, identity.identity_in(greeting["body"]), connection.is_local)
        body = identity.response_to_greeting(self.settings, self.name)
        write_or_lose(connection.writer, encode_line({"src": self.name, "dest": greeting["src"], "body": body}))

    def expect_member(self, src: str, connection: Connection) -> None:
        if connection.is_member is None:
            connection.is_member = identity.is_member(self.settings, identity.Identity(), connection.is_local)
        if not connection.is_member:
            raise ValueError(f"this {src} doesn't belong to the cluster, and the name of a client begins with c")
