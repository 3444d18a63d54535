"""The actual and the desired state move apart, and the controller must bring them together."""
from lib.evidence import happened
from lib.faults import crash
from lib.inputs import large, names
from lib.machines import Fleet, limit_commands
from sim import fault, heal, now, random, scenario

# The next round begins within 200 ms. Two round trips and a command take at most 100 ms.
REPAIR_MS = 400


async def expect_repair(fleet, name, event):
    since, counts = now(), fleet.counts()
    gaps = [fleet.wanted.get(service, 0) - counts.get(service, 0) for service in {**counts, **fleet.wanted}]
    await fleet.expect_wanted(name, REPAIR_MS, event)
    limit_commands("no-needless-restarts", "start", sum(max(gap, 0) for gap in gaps), f"{event}.", since)
    limit_commands("no-needless-restarts", "stop", sum(max(-gap, 0) for gap in gaps), f"{event}.", since)


@scenario("An instance crashes", checks=["missing-started", "no-needless-restarts"])
async def instance_crash():
    fleet = Fleet(3, {"web": 3})
    await expect_repair(fleet, "missing-started", "The controller started")
    await fleet.crash_instances(1)
    await expect_repair(fleet, "missing-started", "An instance crashed")
    happened(messages=1)


@scenario("The desired state changes", checks=["missing-started", "surplus-stopped", "no-needless-restarts"])
async def scaling():
    fleet = Fleet(3, {"web": random.randint(4, 6), "webhook": 2, "mail": 2})
    await expect_repair(fleet, "missing-started", "The controller started")
    fleet.wanted.update({"web": 2, "mail": 0})
    await expect_repair(fleet, "surplus-stopped", "The operator scaled web and mail down")
    del fleet.wanted["webhook"]
    await expect_repair(fleet, "surplus-stopped", "The operator removed webhook")
    happened(messages=1)


@scenario("A machine reboots while the controller is down", checks=["missing-started", "no-needless-restarts"])
async def missed_event():
    fleet = Fleet(3, {"web": random.randint(5, 8), "api": 3})
    await expect_repair(fleet, "missing-started", "The controller started")
    fault.kill("n1")
    await crash(random.choice(fleet.machines), 100)
    await heal(10)
    await expect_repair(fleet, "missing-started", "The controller restarted")
    happened(kills=2)


@scenario("Services come and go, two are large, and one keeps crashing", checks=["missing-started", "no-needless-restarts"], seeds=1)
async def large_services():
    new, *old = names(3, "shop")
    fleet = Fleet(3, {service: large(55) for service in old})
    await expect_repair(fleet, "missing-started", "The controller started")
    fleet.wanted = {new: random.randint(2, 9)}
    await expect_repair(fleet, "missing-started", "The operator replaced both services")
    for wanted in [{}, {"web": 2, "Web": 1}, {"web": 1, "Web": 2}, {}, {"web": 1}]:
        fleet.wanted = wanted
        await expect_repair(fleet, "missing-started", f"The desired state became {wanted}")
    # The instance crashes before a round can list it, so each round has the same arguments.
    for count in range(1, 13):
        await fleet.crash_instances(1)
        await fleet.expect_wanted("missing-started", 390 if count == 1 else 200, "An instance crashed")
    happened(messages=1)
