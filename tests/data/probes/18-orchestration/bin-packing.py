# The given code must handle this case.


@scenario("An instance has no place until its crashed machine returns", checks=RULES, seeds=1)
async def probe_machine_returns():
    machines, operator = start_machines(2), client()
    await schedule(operator, machines, copies("web", 2, 5, 5))
    fault.kill(machines[1])
    await schedule(operator, machines[:1], [])
    await heal(10)
    await schedule(operator, machines, [])
    happened(ok_operations=3, kills=1)
