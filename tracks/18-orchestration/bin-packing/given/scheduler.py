"""Asks `place` for machines, and starts the instances there."""
from dataclasses import dataclass

from sim import node, reply, send

CPU = 10_000  # millicores per machine; 1,000 are one core
MEMORY = 32_000  # MB per machine


@dataclass
class Instance:
    name: str
    service: str
    cpu: int
    memory: int


class Machine:
    def __init__(self, name: str) -> None:
        running = [i for i in deployed if located.get(i.name) == name]
        self.name = name
        self.free_cpu = CPU - sum(i.cpu for i in running)
        self.free_memory = MEMORY - sum(i.memory for i in running)
        self.services = {i.service for i in running}


deployed: list[Instance] = []
located: dict[str, str] = {}  # the machine of each instance


@node.on("schedule")
def schedule(msg: dict) -> None:
    """Place new instances, and those that have no live machine."""
    alive = msg["body"]["machines"]
    deployed.extend(Instance(**fields) for fields in msg["body"]["instances"])
    pending = [i for i in deployed if located.get(i.name) not in alive]
    for instance in pending:  # A crashed machine comes back empty.
        located.pop(instance.name, None)
    machines = [Machine(name) for name in alive]
    machines.sort(key=lambda machine: not machine.services)
    for name, machine in place(pending, machines).items():
        located[name] = machine
        send(machine, {"type": "start", "instance": name})
    reply(msg, {"type": "schedule_ok"})
