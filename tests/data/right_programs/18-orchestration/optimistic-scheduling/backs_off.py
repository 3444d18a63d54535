# Doubles the pause between two attempts, up to a second.
async def bind(instance: str, cores: int) -> str | None:
    """Record one machine for the instance. None means there's no room."""
    pause = 100
    while True:
        record = await read_record()
        for machine, instances in record.items():
            if instance in instances:
                return machine
        machine = choose(record, cores)
        if machine is None:
            return None
        changed = with_instance(record, machine, instance, cores)
        body = {"type": "cas", "key": "cluster", "from": record, "to": changed}
        response = await try_rpc("lin-kv", body)
        if response and response["type"] == "cas_ok":
            return machine
        await sleep(pause)
        pause = min(2 * pause, 1000)
