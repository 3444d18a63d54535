# The queues of asyncio under their longer names.
from asyncio import LifoQueue, PriorityQueue, Queue, QueueEmpty, QueueFull
