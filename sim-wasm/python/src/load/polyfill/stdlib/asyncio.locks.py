# The locks of asyncio under their longer names.
from asyncio import BoundedSemaphore, Condition, Event, Lock, Semaphore
