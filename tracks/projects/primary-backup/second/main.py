"""Chain replication (van Renesse and Schneider, 2004), with every live server in the chain.

A request enters at the head and passes through all servers, and the tail reports
its result. Reads take the same way, so no server needs a lease. An old chain can't
finish a request once one of its servers has moved on to a newer chain.
"""
import coordinator
import server
from sim import node

if node.id == coordinator.NAME:
    coordinator.start()
else:
    server.start()
