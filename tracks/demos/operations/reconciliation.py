"""Keeps three instances running on the machines."""
WANTED = 3

orders: list[str] = []  # only the latest


def start_instance(machine: Machine, service: str) -> None:
    """These machines start an instance at once."""
    name = new_name(service)
    machine.starting[name] = now()
    send(machine.name, {"type": "start", "instance": name})
    orders[:] = [f"start {name} on {machine.name}"]


def stop_instance(name: str) -> None:
    for machine in machines:
        if name in machine.listed or name in machine.starting:
            machine.listed = [n for n in machine.listed if n != name]
            machine.starting.pop(name, None)
            send(machine.name, {"type": "stop", "instance": name})
            orders[:] = [f"stop {name} on {machine.name}"]


async def control_loop() -> None:
    lists = [try_rpc(m.name, {"type": "list"}, 100) for m in machines]
    for machine, response in zip(machines, await gather(*lists)):
        observe(machine, response["instances"] if response else None)
    # With the fullest machine last, it is the one that loses a surplus.
    machines.sort(key=lambda machine: len(instances_on(machine)))
    act({"web": WANTED})


node.start(control_loop)


def picture(counted: int) -> dict:
    rows, notes = {}, {}
    for machine in sorted(machines, key=lambda machine: machine.name):
        tone = "dashed" if machine.missed else None
        row, names = f"on {machine.name}", instances_on(machine)
        rows[row] = [{"label": name, "tone": tone} for name in names]
        if machine.missed:
            notes[row] = "unreachable"
    last = f" Last order: {orders[0]}." if orders else ""
    return {
        "kind": "cells",
        "title": "Instances that the controller counts",
        "rows": rows,
        "notes": notes,
        "slots": 2,
        "note": f"The controller wants {WANTED} and counts {counted}.{last}",
    }


@node.view
def view() -> dict:
    counted = sum(len(instances_on(machine)) for machine in machines)
    return {"wanted": WANTED, "counted": counted, "picture": picture(counted)}
