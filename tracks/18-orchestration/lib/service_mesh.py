# Sidecars that report staged traffic to the collector n1, and a reference model of its service map.
from typing import Any

from lib.requests import text
from lib.staged import check_stage, failed
from sim import actor, actor_send, client, cluster, net, now, sleep

WINDOW_MS = 3000
FAILING_RATE = 0.1
# The model assumes this latency. After a stage, any latency below 100 ms puts the same rows into the window.
REPORT_MS = 5


def calls(caller: str, callee: str, count: int = 100, errors: int = 0, lost: int = 0) -> tuple:
    """One second of traffic between two instances. The callee fails `errors` calls, and never sees `lost` others."""
    return caller, callee, count, errors, lost


def label(edge: tuple) -> str:
    return " -> ".join(edge)


def listed(items: Any) -> str:
    return ", ".join(sorted(items)) or "nothing"


def recent_counts(arrivals: list, reporter: str) -> dict:
    """The calls and errors per edge, in the rows that n1 has received within the window."""
    counts, since = {}, now() - WINDOW_MS
    for row in [row for at, rows in arrivals if at > since for row in rows]:
        if row["reporter"] == reporter and row["calls"]:
            edge = (row["caller"], row["callee"])
            count, errors = counts.get(edge, (0, 0))
            counts[edge] = (count + row["calls"], errors + row["errors"])
    return counts


def reached_from(service: str, edges: list) -> set:
    found = {service}
    while more := {callee for caller, callee in edges if caller in found} - found:
        found.update(more)
    return found


def verdicts(service: str, confirmed: list, one_sided: list) -> dict:
    """For each service that `service` reaches, and each one-sided edge: (whether it is a likely cause, why)."""
    reached, found = reached_from(service, confirmed), {}
    for edge in one_sided:
        verb = "reaches" if edge[0] in reached else "doesn't reach"
        found[label(edge)] = (edge[0] in reached, f"that edge is one-sided, and {service} {verb} {edge[0]}")
    for name in reached:
        below = reached_from(name, confirmed)
        blamed = [other for other in below if name not in reached_from(other, confirmed)]
        blamed += [f"the one-sided edge {label(edge)}" for edge in one_sided if edge[0] in below]
        if blamed:
            found[name] = (False, f"{name} only passes on errors from {blamed[0]}")
        elif len(below) > 1:
            found[name] = (True, f"{name} is in a cycle ({listed(below)}) that no failing edge leaves")
        else:
            found[name] = (True, f"no failing edge leads from {name} to another service")
    return found


class Mesh:
    def __init__(self, instances: str, latency: Any) -> None:
        cluster(nodes=1, latency=latency)
        for name in instances.split():
            actor(name, lambda msg: None)
        self.operator = client()
        self.situation = ""
        self.arrivals = []

    async def stage(self, situation: str, traffic: list, alerts: str = "web", seconds: int = 3, muted: str = "") -> None:
        """Plays the traffic, by default for a whole window, and inspects n1 100 ms after the last reports.

        Meanwhile, the sidecar `muted` is cut off from n1.
        """
        cut = net.cut(muted, "n1") if muted else None
        for _ in range(seconds):
            await sleep(900)
            self.report(traffic, muted)
            await sleep(100)
        if muted:
            net.heal(cut)
        await self.inspect(situation, alerts)

    def report(self, traffic: list, muted: str) -> None:
        reports = {}
        for caller, callee, count, errors, lost in traffic:
            edge = {"caller": caller.split("-")[0], "callee": callee.split("-")[0]}
            sent = {**edge, "reporter": "source", "calls": count, "errors": errors + lost}
            reports.setdefault(caller, []).append(sent)
            if lost == 0 or lost < count:
                received = {**edge, "reporter": "destination", "calls": count - lost, "errors": errors}
                reports.setdefault(callee, []).append(received)
            if count and caller != callee:
                # One message stands for all calls, so that the picture shows the edge.
                actor_send(caller, callee, {"type": "calls", "count": count})
        for name, rows in reports.items():
            actor_send(name, "n1", {"type": "report", "rows": rows})
            if name != muted:
                self.arrivals.append((now() + REPORT_MS, rows))

    def check(self, name: str, ok: bool, reason: str, op: Any) -> None:
        check_stage(name, ok, f"{self.situation}. At {op.sent_at:,.0f} ms, {reason}", op)

    async def request(self, name: str, function: str, body: dict) -> Any:
        op = await self.operator.call("n1", body)
        reason = f"n1 should return the result of `{function}`, but the client got {text(op.body)}."
        self.check(name, op.ok, reason, op)
        return op

    async def inspect(self, situation: str, alerts: str = "web") -> None:
        if failed:
            return
        self.situation = situation
        source, destination = await self.check_map("source"), await self.check_map("destination")
        failing = [edge for edge in source if source[edge] >= FAILING_RATE]
        confirmed = [edge for edge in failing if destination.get(edge, 0) >= FAILING_RATE]
        one_sided = [edge for edge in failing if edge not in confirmed]
        await self.check_failing(source, destination, confirmed, one_sided)
        for service in alerts.split():
            await self.check_causes(service, confirmed, one_sided)

    async def check_map(self, reporter: str) -> dict:
        counts = recent_counts(self.arrivals, reporter)
        op = await self.request("map-current", "build_map", {"type": "map", "reporter": reporter})
        rates, title = op.body["rates"] if op.ok else {}, f"n1's {reporter} map"
        for name in sorted(set(rates) - {label(edge) for edge in counts}):
            reason = f"{title} had {name}, but the {reporter} rows younger than 3 s have no calls on that edge."
            self.check("map-current", False, reason, op)
        for edge, (count, errors) in counts.items():
            facts = f"the {reporter} rows younger than 3 s have {errors} errors in {count} calls"
            self.check("map-current", label(edge) in rates, f"{title} lacked {label(edge)}, but {facts}.", op)
            rate = rates.get(label(edge))
            ok = isinstance(rate, (int, float)) and abs(rate - errors / count) < 0.001
            shown = round(rate, 3) if isinstance(rate, float) else rate
            reason = f"{title} gave {label(edge)} the rate {shown} (expected: {errors / count:.3f}, because {facts})."
            self.check("error-rates", ok, reason, op)
        return {edge: errors / count for edge, (count, errors) in counts.items()}

    async def check_failing(self, source: dict, destination: dict, confirmed: list, one_sided: list) -> None:
        op = await self.request("both-sides", "failing_edges", {"type": "failing"})
        if not op.ok:
            return
        edges = {label(edge): edge for edge in [*source, *destination]}
        for name in sorted({*edges, *op.body["confirmed"], *op.body["one_sided"]}):
            edge = edges.get(name)
            got = [kind.replace("_", "-") for kind in ["confirmed", "one_sided"] if name in op.body[kind]]
            got = " and ".join(got) or "not failing"
            expected = "confirmed" if edge in confirmed else "one-sided" if edge in one_sided else "not failing"
            seen = [f"the rate {rates[edge]:.3f}" if edge in rates else "no calls" for rates in [source, destination]]
            reason = f"n1 counted {name} as {got} (expected: {expected})."
            reason += f" The source reported {seen[0]}, and the destination {seen[1]}."
            self.check("both-sides", got == expected, reason, op)

    async def check_causes(self, service: str, confirmed: list, one_sided: list) -> None:
        op = await self.request("causes-found", "likely_causes", {"type": "explain", "service": service})
        if not op.ok:
            return
        known, got = verdicts(service, confirmed, one_sided), op.body["causes"]
        expected = [name for name in known if known[name][0]]
        did = f"n1 blamed {listed(got)} for the alert about {service} (expected: {listed(expected)})."
        edges = f"The confirmed edges were: {listed([label(edge) for edge in confirmed])}."
        for name in got:
            unknown = "that edge isn't one-sided" if " -> " in name else f"{service} doesn't reach it over confirmed edges"
            ok, why = known.get(name, (False, unknown))
            self.check("no-false-blame", ok, f"{did} Leave out {name}, because {why}. {edges}", op)
        for name in expected:
            self.check("causes-found", name in got, f"{did} Include {name}, because {known[name][1]}. {edges}", op)
