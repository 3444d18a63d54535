# A controller on n1, the machines that it manages, and the `config` service that holds the desired state.
from lib.evidence import group
from lib.moments import latest_event
from sim import actor, actor_reply, check, client, cluster, now, sleep, trace, uniform, view


def start_machines(count: int) -> list[str]:
    """Starts the learner's program on n1, and machines from n2 on. Returns the machines."""
    machines = [f"n{number + 2}" for number in range(count)]
    cluster(nodes=count + 1, latency=uniform(5, 20), programs={name: "machine" for name in machines})
    return machines


def placement(machines: list[str]) -> dict[str, str]:
    """The machine of every running instance."""
    return {name: machine for machine in machines for name in (view(machine) or {}).get("instances", [])}


class Fleet:
    def __init__(self, machines: int, wanted: dict[str, int]) -> None:
        self.machines, self.wanted, self.operator = start_machines(machines), wanted, client()
        actor("config", lambda msg: actor_reply(msg, {"type": "read_ok", "wanted": self.wanted}))

    def counts(self) -> dict[str, int]:
        services = group(placement(self.machines), lambda name: name.split("-")[0])
        return {service: len(names) for service, names in services.items()}

    async def crash_instances(self, count: int) -> None:
        for name, machine in list(placement(self.machines).items())[:count]:
            await self.operator.call(machine, {"type": "stop", "instance": name})

    async def expect_wanted(self, name: str, ms: int, event: str) -> None:
        """Waits, and checks that exactly the wanted instances run."""
        since = now()
        await sleep(ms)
        counts = self.counts()
        for service in {**counts, **self.wanted}:
            found, wanted = counts.get(service, 0), self.wanted.get(service, 0)
            reason = f"{event} at {since:,.0f} ms. After {ms:,} ms more, at {now():,.0f} ms, "
            reason += f"the number of {service} instances was {found}"
            check(name, found == wanted, f"{reason} (expected: {wanted}).", latest_event())


def limit_commands(name: str, kind: str, most: int, situation: str, since: float = 0) -> None:
    """Checks how many `start` or `stop` messages the controller has sent."""
    sent = [message for message in trace.messages(src="n1", type=kind) if message["sent_at"] >= since]
    reason = f"{situation} n1 sent `{kind}` {len(sent)} times from {since:,.0f} to {now():,.0f} ms (needed: {most})."
    if len(sent) > most:
        reason += f" It exceeded that number at {sent[most]['sent_at']:,.0f} ms."
    names = ", ".join(message["body"]["instance"] for message in sent[:8])
    check(name, len(sent) <= most, f"{reason} The instances include {names}.", witness=sent[most:most + 1])
