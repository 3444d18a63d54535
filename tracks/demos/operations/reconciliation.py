"""Keeps three instances running on the machines."""
WANTED = 3


def start_instance(machine: Machine, service: str) -> None:
    """These machines start an instance at once."""
    name = new_name(service)
    machine.starting[name] = now()
    send(machine.name, {"type": "start", "instance": name})


async def control_loop() -> None:
    lists = [try_rpc(m.name, {"type": "list"}, 100) for m in machines]
    for machine, response in zip(machines, await gather(*lists)):
        observe(machine, response["instances"] if response else None)
    # With the fullest machine last, it is the one that loses a surplus.
    machines.sort(key=lambda machine: len(instances_on(machine)))
    act({"web": WANTED})


node.start(control_loop)


@node.view
def view() -> dict:
    counted = sum(len(instances_on(machine)) for machine in machines)
    return {"wanted": WANTED, "counted": counted}
