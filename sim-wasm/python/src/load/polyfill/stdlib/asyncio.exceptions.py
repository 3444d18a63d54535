# The exceptions of asyncio under their longer names.
from asyncio import CancelledError, InvalidStateError, TimeoutError
