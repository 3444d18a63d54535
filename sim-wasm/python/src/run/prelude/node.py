# The Python half of the node API: the objects behind `from sim import ...`, and the workers that run handlers.
# Internal names start with `_sim_`, so they can't clash with a learner's names. Those that are not defined
# here are host functions (see ../node/host/mod.rs).
#
# A node is one long-lived coroutine. Its workers wait for jobs, so a handler that waits
# doesn't block the next one. The host asks for more workers when all are busy.
import asyncio as _sim_asyncio

# A program may shadow these built-in names, so the prelude keeps its own references.
_sim_type, _sim_str, _sim_dict, _sim_len, _sim_range = type, str, dict, len, range
_sim_repr, _sim_list, _sim_getattr = repr, list, getattr
_sim_isinstance, _sim_int, _sim_float = isinstance, int, float
_sim_TypeError, _sim_NameError, _sim_BaseException, _sim_Exception = TypeError, NameError, BaseException, Exception

# The interpreter lacks the connection errors, so an otherwise unused subclass of OSError replaces them.
ConnectionError = ConnectionRefusedError = ConnectionResetError = IsADirectoryError
ConnectionError.__name__ = "ConnectionError"

_sim_tuple, _sim_bytes, _sim_builtin_hash = tuple, bytes, hash

# This sentinel marks an omitted argument where None is a valid value.
_sim_missing = ["missing"]

# The interpreter has no `callable`, so these types are rejected as handlers by name.
_sim_uncallable_types = {"NoneType", "bool", "int", "float", "str", "bytes", "list", "tuple", "dict", "set", "coroutine", "type"}


def _sim_check_handler(handler, usage):
    kind = _sim_type(handler).__name__
    if kind in _sim_uncallable_types:
        raise _sim_TypeError(usage + ", not " + ("None" if kind == "NoneType" else kind))


_sim_salt = _sim_hash_salt()
# Most programs never call `hash`, so the first call imports this module.
_sim_hashlib = None


# As in CPython, the hash of text and bytes differs in each incarnation of a process.
# Programs reach it through load/polyfill/library/hashing.py.
def hash(value):
    global _sim_hashlib
    if _sim_isinstance(value, (_sim_str, _sim_bytes)):
        if _sim_hashlib is None:
            import hashlib as _sim_hashlib
        data = value.encode() if _sim_isinstance(value, _sim_str) else value
        # The first 8 bytes are a signed little-endian number. A prelude has no `int.from_bytes`.
        word = _sim_int(_sim_hashlib.sha256(_sim_salt + data).digest()[7::-1].hex(), 16)
        return ((word ^ 2**63) - 2**63) >> 2
    if _sim_isinstance(value, _sim_tuple):
        return _sim_builtin_hash(_sim_tuple([_sim_hash(part) for part in value]))
    return _sim_builtin_hash(value)


_sim_hash = hash


class _SimNode:
    def __init__(self):
        name, ids, peers, neighbours = _sim_identity()
        # The host returns None for a field that the task withholds.
        if name is not None:
            self.id = name
        if ids is not None:
            self.ids = ids
        if peers is not None:
            self.peers = peers
        if neighbours is not None:
            self.neighbours = neighbours
        self._handlers = {}
        self._starts = []
        self._raw = None
        # The module `maelstrom` sets this handler for all other types.
        self._fallback = None
        self._on_reply = None
        self._accept = None
        self._intercept = None
        self._overhear = None
        self._view = None
        self.exit = _sim_node_exit

    def on(self, type=None):
        _sim_node_on()
        if not _sim_isinstance(type, _sim_str):
            raise _sim_TypeError('node.on takes the type of a message: @node.on("echo")')

        def register(handler=None):
            _sim_check_handler(handler, '@node.on("' + type + '") stands above a function')
            self._handlers[type] = handler
            return handler

        return register

    def start(self, handler=None):
        _sim_node_start()
        _sim_check_handler(handler, "@node.start stands above a function, without brackets")
        self._starts.append(handler)
        return handler

    def raw(self, handler=None):
        _sim_check_handler(handler, "@node.raw stands above a function, without brackets")
        _sim_node_raw()
        self._raw = handler
        return handler

    def on_reply(self, handler=None):
        _sim_node_on_reply()
        _sim_check_handler(handler, "@node.on_reply stands above a function, without brackets")
        self._on_reply = handler
        return handler

    def accept(self, handler=None):
        _sim_check_handler(handler, "@node.accept stands above a function, without brackets")
        _sim_node_accept()
        self._accept = handler
        return handler

    def intercept(self, handler=None):
        _sim_node_intercept()
        _sim_check_handler(handler, "@node.intercept stands above a function, without brackets")
        self._intercept = handler
        return handler

    def overhear(self, handler=None):
        _sim_node_overhear()
        _sim_check_handler(handler, "@node.overhear stands above a function, without brackets")
        self._overhear = handler
        return handler

    def view(self, handler=None):
        _sim_node_view()
        _sim_check_handler(handler, "@node.view stands above a function, without brackets")
        self._view = handler
        return handler


class _SimDisk:
    def __init__(self):
        self.append = _sim_disk_append
        self.write = _sim_disk_write
        self.read = _sim_disk_read
        self.read_bytes = _sim_disk_read_bytes
        self.read_lines = _sim_disk_read_lines
        self.exists = _sim_disk_exists
        self.size = _sim_disk_size
        self.truncate = _sim_disk_truncate
        self.rename = _sim_disk_rename
        self.delete = _sim_disk_delete
        self.list = _sim_disk_list
        self.sync = _sim_disk_sync


class _SimCrypto:
    def __init__(self):
        self.sha256 = _sim_crypto_sha256
        self.hmac_sha256 = _sim_crypto_hmac_sha256
        self.hkdf = _sim_crypto_hkdf
        self.pbkdf2 = _sim_crypto_pbkdf2
        self.seal = _sim_crypto_seal
        self.open = _sim_crypto_open
        self.x25519_public = _sim_crypto_x25519_public
        self.x25519_shared = _sim_crypto_x25519_shared
        self.ed25519_public = _sim_crypto_ed25519_public
        self.ed25519_sign = _sim_crypto_ed25519_sign
        self.ed25519_verify = _sim_crypto_ed25519_verify
        self.equal = _sim_crypto_equal
        self.random_bytes = _sim_crypto_random_bytes
        self.hex = _sim_crypto_hex
        self.unhex = _sim_crypto_unhex


# The event loop of `asyncio` replaces this function, so that it can cancel a wait.
def _sim_awaitable(call, mailbox=None):
    return call


class _SimConn:
    def __init__(self, number):
        self._number = number
        self.peer = _sim_peer(number)

    async def read(self, *args, **kwargs):
        while True:
            data = _sim_conn_read(self._number, *args, **kwargs)
            if data is not None:
                return data
            await _sim_awaitable(_sim_wait_for_socket(self._number, False))

    def write(self, *args, **kwargs):
        return _sim_conn_write(self._number, *args, **kwargs)

    async def writable(self, *args, **kwargs):
        while not _sim_conn_writable(self._number, *args, **kwargs):
            await _sim_awaitable(_sim_wait_for_socket(self._number, True))

    def end(self, *args, **kwargs):
        return _sim_conn_end(self._number, *args, **kwargs)

    def reset(self, *args, **kwargs):
        return _sim_conn_reset(self._number, *args, **kwargs)


async def _sim_open_connection(*args, **kwargs):
    return _SimConn(await _sim_awaitable(_sim_connect(*args, **kwargs)))


class _SimMailbox:
    def __init__(self):
        self._values = []
        self._id = _sim_mailbox_id()

    def put(self, value=_sim_missing):
        if value is _sim_missing:
            raise _sim_TypeError("put(value) needs the value to put into the mailbox")
        # The host may refuse the call, so it comes first. The waiter resumes only after this handler.
        _sim_wake(self._id)
        self._values.append(value)

    async def take(self, timeout=None):
        if timeout is not None and not _sim_isinstance(timeout, (_sim_int, _sim_float)):
            raise _sim_TypeError("take(timeout=...): a number of milliseconds, or nothing to wait for ever")
        deadline = None if timeout is None else _sim_now() + timeout
        while _sim_len(self._values) == 0:
            remaining = None if deadline is None else deadline - _sim_now()
            await _sim_awaitable(_sim_wait(self._id, remaining), self._id)
        return self._values.pop(0)


def _sim_reply(msg=None, body=None):
    body = _sim_getattr(body, "__value__", body)
    if not _sim_isinstance(msg, _sim_dict) or "body" not in msg or "src" not in msg:
        raise _sim_TypeError("reply takes the message that it answers: reply(msg, {...})")
    if not _sim_isinstance(body, _sim_dict):
        raise _sim_TypeError("reply takes a body, a dict: reply(msg, {\"type\": ...})")
    response = _sim_dict(body)
    if "msg_id" in msg["body"]:
        response["in_reply_to"] = msg["body"]["msg_id"]
    _sim_send(msg["src"], response)


def _sim_unpack_number(*args, **kwargs):
    high, low = _sim_unpack(*args, **kwargs)
    return (high << 32) | low


_sim_callbacks = {}


# `step` is the old name of `handler`.
def _sim_every(ms=None, handler=None, *, step=None):
    handler = step if handler is None else handler
    _sim_check_handler(handler, "every(ms, handler) takes a function, its name without brackets")
    _sim_callbacks[_sim_timer(ms, True)] = handler


# `step` is the old name of `handler`.
def _sim_after(ms=None, handler=None, *, step=None):
    handler = step if handler is None else handler
    _sim_check_handler(handler, "after(ms, step) takes a function, its name without brackets")
    _sim_callbacks[_sim_timer(ms, False)] = handler


def _sim_call_handler(kind, key, argument):
    if kind == "message":
        handler = _sim_node._handlers.get(key, _sim_node._fallback)
        if handler is None:
            _sim_reject_unhandled(argument)
            return None
        return handler(argument)
    if kind == "timer":
        return _sim_callbacks[key]()
    if kind == "after":
        return _sim_callbacks.pop(key)()
    if kind == "accept":
        return _sim_node._accept(_SimConn(argument))
    if kind == "raw":
        return _sim_node._raw(argument)
    if kind == "intercept":
        return None if _sim_node._intercept is None else _sim_node._intercept(argument)
    if kind == "overhear":
        return None if _sim_node._overhear is None else _sim_node._overhear(argument)
    if kind == "reply":
        if _sim_node._on_reply is not None:
            return _sim_node._on_reply(argument)
        handler = _sim_node._handlers.get(key)
        return None if handler is None else handler(argument)
    return _sim_node._starts[key]()


def _sim_report(error, handler):
    _sim_failed(_sim_type(error).__name__, _sim_str(error), handler, not _sim_isinstance(error, _sim_Exception))


async def _sim_finish(kind, key, result):
    if _sim_type(result).__name__ == "coroutine":
        result = await result
    if result is not None:
        _sim_returned(kind, key)


# A call of a host function searches for its object each time, unless the name has been read once.
_sim_frequent = [_sim_send, _sim_timer, _sim_next, _sim_next_at_once, _sim_next_inspection, _sim_view]


async def _sim_worker():
    handlers, result = _sim_node._handlers, True
    while True:
        job = _sim_next_at_once() if result is None else _sim_next()
        kind, key, argument, _ = job if _sim_isinstance(job, _sim_tuple) else await job
        try:
            is_plain = kind == "message" and key in handlers
            result = handlers[key](argument) if is_plain else _sim_call_handler(kind, key, argument)
            if result is not None:
                await _sim_finish(kind, key, result)
        except _sim_BaseException as error:
            handler = kind if kind == "after" else f"{kind} {key}"
            _sim_report(error, handler)


async def _sim_add_workers(worker):
    count = await _sim_next_shortage()
    await _sim_asyncio.gather(_sim_add_workers(worker), *[worker() for _ in _sim_range(count)])


async def _sim_main(worker=_sim_worker):
    _sim_starts(_sim_len(_sim_node._starts))
    await _sim_asyncio.gather(_sim_inspector(), _sim_add_workers(worker))


_sim_node = _SimNode()
_sim_disk_object = _SimDisk()
_sim_crypto_object = _SimCrypto()
