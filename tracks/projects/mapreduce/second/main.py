"""MapReduce in which workers pull tasks from a coordinator that has no disk.

A task is leased for one second, and then anybody can pull it again. That covers
crashes, lost messages and stragglers, so there is no failure detector. Workers keep
a list of their finished tasks, from which a restarted coordinator learns its state.
Every node is a worker, and no node ever forgets a finished job.
"""
import coordinator
import worker
from sim import node

if node.id == coordinator.NAME:
    coordinator.start()
worker.start()
