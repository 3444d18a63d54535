"""Batches of instances are placed, and the machines show what really runs on them."""
from lib.evidence import happened
from lib.inputs import large, names
from lib.machines import placement, start_machines
from sim import check, client, fault, figure, heal, random, scenario, sleep

CAPACITY = {"cpu": 10_000, "memory": 32_000}
RULES = ["fits", "copies-apart", "all-placed"]
deployed = []


def copies(service, count, cpu_percent, memory_percent):
    needs = {"cpu": cpu_percent * 100, "memory": memory_percent * 320}
    return [{"name": f"{service}-{number + 1}", "service": service, **needs} for number in range(count)]


def check_machine(machine, located):
    running = [item for item in deployed if located.get(item["name"]) == machine]
    names, services = ", ".join(item["name"] for item in running), {item["service"] for item in running}
    used = {resource: sum(item[resource] for item in running) for resource in CAPACITY}
    for resource, most in CAPACITY.items():
        reason = f"{machine} runs {names}. Their `{resource}` adds up to {used[resource]:,} (available: {most:,})."
        check("fits", used[resource] <= most, reason)
    reason = f"{machine} runs {names} (expected: at most one instance per service)."
    check("copies-apart", len(services) == len(running), reason)
    pending = [item for item in deployed if item["name"] not in located and item["service"] not in services]
    fitting = [item for item in pending if all(used[r] + item[r] <= CAPACITY[r] for r in CAPACITY)]
    needs = [f"{item['name']} needs {item['cpu']:,} millicores and {item['memory']:,} MB" for item in fitting[:1]]
    free = f"{CAPACITY['cpu'] - used['cpu']:,} millicores and {CAPACITY['memory'] - used['memory']:,} MB"
    check("all-placed", not fitting, f"{''.join(needs)}. It runs nowhere, although {machine} has {free} free.")


async def schedule(operator, machines, instances):
    deployed.extend(instances)
    await operator.call("n1", {"type": "schedule", "machines": machines, "instances": instances})
    await sleep(30)
    located = placement(machines)
    for machine in machines:
        check_machine(machine, located)
    return len(set(located.values()))


async def pack_six(resource, sizes):
    instances = [copies(f"app{number}", 1, *sizes[number // 6])[0] for number in range(18)]
    used = await schedule(client(), start_machines(10), instances)
    figure("machines in use", used, at_most=8, optimum=6)
    reason = f"The instances use {used} machines, but their {resource} fills 6 (allowed: 8)."
    check("few-machines", used <= 8, reason)
    happened(ok_operations=1)


@scenario("Small instances arrive first", checks=["few-machines", *RULES])
async def cpu_bound():
    # A medium instance needs more MB than a large one needs millicores, so only the shares give the right order.
    await pack_six("CPU", [(15, 14), (34, 16), (51, 10)])


@scenario("Memory is the scarce resource", checks=["few-machines", *RULES])
async def memory_bound():
    await pack_six("memory", [(12, 15), (8, 34), (4, 51)])


@scenario("Empty machines join machines that are half full", checks=["few-machines", *RULES], seeds=1)
async def second_batch():
    machines, operator = start_machines(10), client()
    half_full = sorted(machines)[4:]
    await schedule(operator, half_full, copies("database", 6, 51, 51))
    used = await schedule(operator, machines, [copies(f"app{number}", 1, 45, 45)[0] for number in range(6)])
    reason = f"The instances use {used} machines (allowed: 8), although the second batch fits on the 6 that were in use."
    check("few-machines", used <= 8, f"{reason} Try the machines in the order of the list.")
    happened(ok_operations=2)


@scenario("Services have three instances, and a machine crashes", checks=RULES)
async def replicas():
    machines, operator = start_machines(6), client()
    await schedule(operator, machines, copies("giant", 1, 20, 120) + copies("database", 1, 100, 100))
    instances = []
    for service in ["web", "api", "mail", "search", "cache"]:
        instances += copies(service, 3, random.randint(5, 45), random.randint(5, 45))
    await schedule(operator, machines, instances)
    fault.kill(machines.pop(random.randint(1, 3)))
    await schedule(operator, machines, [])
    await heal(10)
    await schedule(operator, machines, copies("logs", 3, 5, 5))
    happened(ok_operations=4, kills=1)


@scenario("A large batch of tiny instances arrives", checks=RULES, seeds=1)
async def large_batch():
    instances = [copies(service, 1, random.randint(1, 2), 1)[0] for service in names(large(), "app")]
    await schedule(client(), start_machines(4), instances)
    happened(ok_operations=1)


@scenario("Instances barely fit, and some wait long for more machines", checks=RULES, seeds=1)
async def tight_fits():
    machines, operator = start_machines(4), client()
    batches = [
        [("web", 9999, 31_999)], [("api", 2, 1), ("mail", 1, 2)], [("web2", 5000, 1), ("web2", 1, 1)],
        [("we", 0, 0), ("we", 0, 0), ("Web", 0, 0)], [("cache", 1, 32_000), ("batch", 10_000, 1)],
    ]
    for batch in batches + [[]] * 10:
        instances = [
            {"name": f"{service}-{number + 1}", "service": service, "cpu": cpu, "memory": memory}
            for number, (service, cpu, memory) in enumerate(batch)
        ]
        await schedule(operator, machines[:1], instances)
    for alive in [machines[:2], machines[1:3], machines[2:]]:
        await schedule(operator, alive, [])
    happened(ok_operations=1)
