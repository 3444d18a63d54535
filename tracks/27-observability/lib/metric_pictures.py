# Pictures of metrics and of the alerts that they cause.
from typing import Any

from lib.call_pictures import is_ok, result, strip, waterfall
from lib.drawing import Run, unless_down
from lib.replica_pictures import run_time
from lib.run_queries import counted, delivered, down, of_type, response_to, running_and_crashed, started_at, variables


def answered(run: Run, kind: str) -> list[dict]:
    """The requests of this type from clients that have succeeded."""
    return [op for op in run.operations if op["request"]["type"] == kind and is_ok(op)]


def rounded(value: Any) -> str:
    """A number with at most one decimal place, or the text of any other value."""
    return f"{value:,.1f}".removesuffix(".0") if isinstance(value, (int, float)) else str(value)


def periods(values: list[tuple]) -> list[dict]:
    """Joins equal neighbours among `(start, end, label)` into intervals, and leaves out those without a label."""
    found = []
    for start, end, label in values:
        if found and found[-1]["label"] == label and found[-1]["to"] == start:
            found[-1]["to"] = end
        elif label:
            found.append({"label": label, "from": start, "to": end})
    return found


@unless_down("n1")
def counter_samples(run: Run) -> list[dict] | str:
    """Draws the stored samples with the resets of the queried target, and the results of the last queries."""
    stored = variables(run).get("series", {})
    series = {name: [[sample["at"] / 1000, sample["value"]] for sample in samples] for name, samples in stored.items() if samples}
    if not series:
        return "n1 has stored no samples since its restart." if started_at(run, "n1") else "n1 has no samples yet."
    queries = answered(run, "query")
    target = queries[-1]["request"]["target"] if queries else list(series)[0]
    points, results = series.get(target, []), []
    resets = [(old[0], new[0], "reset") for old, new in zip(points, points[1:]) if new[1] < old[1] and new[0] > old[0]]
    for op in [op for op in queries[-3:] if op["request"]["target"] == target]:
        request, value = op["request"], result(op, "value")
        is_negative = isinstance(value, (int, float)) and value < 0
        results.append({"id": op["start"], "label": rounded(value), "note": request["function"], "tone": "bad" if is_negative else None})
    title = f"Stored samples, and the resets of {target}"
    chart = {"kind": "chart", "title": title, "series": series, "x_unit": "s", "bands": periods(resets)}
    return [chart, strip(f"Results for {target}", results)] if results else [chart]


@unless_down("n1")
def merged_histogram(run: Run) -> dict | str:
    """Draws the collected histograms and their sum, and marks the bucket that holds the rank of the last query."""
    state, collects = variables(run), delivered(run, "collect")
    since = collects[-1]["sent"] if collects else run.now
    # Each response adds one histogram, so the last responses tell whose they are.
    names = [message["src"] for message in delivered(run, "buckets_ok")]
    histograms = dict(sorted(zip(names[::-1], state.get("recent", [])[::-1])))
    if not histograms:
        return "n1 has no collected histograms."
    total = [sum(bucket) for bucket in zip(*histograms.values())]
    bounds, heads = state["BOUNDS_MS"], [str(bound) for bound in state["BOUNDS_MS"][:-1]] + ["inf"]
    # The buckets after the first full one all have the same counts.
    columns = heads[:max(4, total.index(total[-1]) + 1)]
    rows = {name: dict(zip(columns, counts)) for name, counts in {**histograms, "sum": total}.items()}
    for row in rows.values():
        row.update({column: {"label": count, "tone": "bad"} for column, count in row.items() if count < 0})
    picture = {"kind": "table", "title": "Requests that took at most this many ms", "rows": rows, "columns": columns, "changes": False}
    for op in [op for op in answered(run, "quantile")[-1:] if op["start"] >= since and total[-1] > 0 and op["request"]["q"] <= 1]:
        q, value = op["request"]["q"], result(op, "value")
        index = [count >= q * total[-1] for count in total].index(True)
        rows["sum"][heads[index]] = {"label": total[index], "tone": "solid"}
        is_inside = isinstance(value, (int, float)) and ([0] + bounds)[index] <= value <= bounds[index]
        label = f"For q = {q}, the rank is {rounded(q * total[-1])}. n1 estimates {rounded(value)} ms."
        picture["note"] = {"label": label, "tone": None if is_inside else "bad"}
    return picture


@unless_down("n1")
def archive_slots(run: Run) -> dict | str:
    """Draws the ring buffers of the latest metric, with the buckets that the last query has read in solid."""
    # Without a recent response, the latest request names the metric.
    done = [op for op in run.operations[-2:] if op["response"]] or run.operations[-1:]
    op = done[-1] if done else {"request": {}, "response": {}}
    request, step = op["request"], result(op, "step")
    read = [row[0] for row in result(op, "rows") or [] if row[1] is not None]
    rows = {}
    for archive in variables(run).get("metrics", {}).get(request.get("metric"), []):
        row = rows.setdefault(f"{archive['step']} s", [])
        for bucket in archive["slots"]:
            is_read = bucket and archive["step"] == step and bucket["start"] in read
            row.append({"label": bucket["start"], "note": bucket["peak"], "tone": "solid" if is_read else None} if bucket else None)
    if not rows:
        if started_at(run, "n1"):
            return "n1 has stored no points of the latest metric since its restart."
        return "n1 has no points of the latest metric." if variables(run).get("metrics") else "n1 has no points yet."
    title = f"Buckets of {request['metric']}: the start, and below it the peak"
    picture = {"kind": "cells", "title": title, "rows": rows, "changes": False}
    if step:
        picture["note"] = f"At time {request['time']}, a query for {request['start']} to {request['end']} used the {step} s archive."
    return picture


def alert_states(run: Run) -> dict | str:
    """Draws for each rule when its condition held, and below that the state of its alert."""
    reports = answered(run, "alerts")[-15:]
    if not reports:
        return "No report of n1's alerts has arrived yet."
    reads = [message for message in of_type(run, "gauges") if message["reply"] and message["reply"]["arrived"] is not None]
    gauges = {round(message["sent"] / 1000): response_to(message).get("gauges", {}) for message in reads}
    rows = {}
    for name, rule in variables(run).get("rules", {}).items():
        metric, limit, holds, states = rule["metric"], rule["limit"], [], []
        for op in reports:
            second, state = int(op["start"] // 1000), result(op, "states", {}).get(name)
            value = gauges.get(second, {}).get(metric)
            is_true = value is None if limit is None else value is not None and value > limit
            holds.append((second, second + 1, "true" if is_true else None))
            states.append((second, second + 1, None if state == "inactive" else state))
        rows[f"no {metric}" if limit is None else f"{metric} > {limit}"] = [{**period, "label": ""} for period in periods(holds)]
        rows[name] = [{**period, "label": "", "tone": "solid" if period["label"] == "firing" else "dashed"} for period in periods(states)]
    if not rows:
        return "n1 has no rules."
    span = [int(reports[0]["start"] // 1000), max(8, int(reports[-1]["start"] // 1000) + 1)]
    note = "An alert is dashed while pending, and solid while firing."
    return waterfall("Conditions and their alerts, as n1 sees them", rows, unit="s", span=span, note=note)


@unless_down("n1")
def burn_rates(run: Run) -> dict | str:
    """Draws both windows of the rule that is closest to paging, and the minutes in which n1 paged."""
    state, sums = variables(run), [(0, 0)]
    for minute in state.get("history", []):
        sums.append((sums[-1][0] + minute["total"], sums[-1][1] + minute["bad"]))
    newest = len(sums) - 1
    if newest == 0:
        return "n1 has no traffic in its history."

    def rate(end: int, window: int) -> float:
        old = sums[max(0, end - window)]
        return round((sums[end][1] - old[1]) / max(1, sums[end][0] - old[0]) / state["ERROR_BUDGET"], 2)

    limit, long, short = max(state["PAGE_RULES"], key=lambda rule: rate(newest, rule[1]) / rule[0])
    minutes, decisions, reported, was_paging = range(max(1, newest - 110), newest + 1), [], 0, False
    # A decision holds until the next report. The history begins with n1's last start.
    began = run_time(run, "n1", 0)
    for report in [report for report in delivered(run, "report") if report["arrived"] >= began]:
        start, reported = reported, reported + len(report["body"]["minutes"])
        if was_paging and reported > minutes[0]:
            decisions.append((max(start, minutes[0]), reported, "page"))
        was_paging = response_to(report).get("page")
    series = {f"last {window} min": [[minute, rate(minute, window)] for minute in minutes] for window in [short, long]}
    chart = {"kind": "chart", "title": "Burn rates", "series": series, "x_unit": "min", "lines": {f"limit {limit}": limit}}
    is_due = min(rate(newest, short), rate(newest, long)) >= limit
    note = {"label": f"n1 pages after minute {newest}.", "tone": "marked" if is_due else "bad"}
    return {**chart, "bands": periods(decisions), "note": note if state.get("paging") else f"n1 doesn't page after minute {newest}."}


@unless_down("n1")
def alert_groups(run: Run) -> dict | str:
    """Draws the firing alerts of each group, in solid if the pager has confirmed them."""
    groups, rows, notes = variables(run).get("groups", {}), {}, {}
    for key, group in list(groups.items())[:5]:
        name, cause = " ".join([str(part) for part in key]), groups.get(("ClusterDown", key[-1]))
        rows[name] = []
        for fingerprint, labels in group["alerts"].items():
            tone = "solid" if fingerprint in group["notified"] else "dashed"
            rows[name].append({"id": f"{name} {fingerprint}", "label": labels.get("instance"), "tone": tone})
        is_inhibited = key[0] != "ClusterDown" and cause and cause["alerts"]
        notes[name] = "inhibited" if is_inhibited else f"flush at {run_time(run, 'n1', group['flush_at']) / 1000:.0f} s"
    if not rows:
        return "n1 has no groups."
    note = f"n1 has {counted(len(groups), 'group')}. The pager has confirmed the solid alerts."
    return {"kind": "cells", "title": "Firing alerts by group", "rows": rows, "notes": notes, "note": note}


def notifications(run: Run) -> dict | str:
    """Draws when alerts arrived for each group, and when the group went to the pager."""
    arrivals, pages, rows = {}, {}, {}
    for message in delivered(run, "alerts"):
        for alert in message["body"]["alerts"]:
            name = f"{alert['labels']['alertname']} {alert['labels']['cluster']}"
            arrivals.setdefault(name, set()).add(int(message["arrived"] // 1000))
    for message in of_type(run, "notify"):
        body = message["body"]
        first = body["alerts"][0] if body["alerts"] else {}
        name = f"{first['alertname']} {first['cluster']}" if "cluster" in first else " ".join([str(part) for part in body["group"]])
        pages.setdefault(name, {}).setdefault(int(message["sent"] // 1000), []).append(message)
    for name, seconds in arrivals.items():
        rows[name] = [{"label": "", "from": second, "tone": "faded"} for second in sorted(seconds)]
        for second, attempts in pages.get(name, {}).items():
            sent = [message for message in attempts if not message["lost"]]
            label = "lost" if not sent else f"{len(sent)} notifications" if len(sent) > 1 else f"{second} s"
            tone = "faded" if not sent else "bad" if len(sent) > 1 else "solid" if sent[0]["reply"] else "dashed"
            rows[name].append({"label": label, "from": second, "tone": tone})
    if not rows:
        return "No alert has arrived."
    return waterfall("Arriving alerts (pale) and notifications", rows, unit="s", span=[0, max(15, 5 * (int(run.now // 5000) + 1))])


def grouping(run: Run) -> list:
    """Draws the groups and their notifications."""
    return [alert_groups(run), notifications(run)]


def escalations(run: Run) -> list[dict] | str:
    """Draws which router has paged each level, and the record that each router knows."""
    pages, rows = {}, {}
    for message in of_type(run, "page")[-24:]:
        pages.setdefault((str(message["body"].get("incident")), str(message["body"].get("level"))), []).append(message)
    for (incident, level), sent in sorted(pages.items()):
        name = f"{incident}, level {level}"
        rows[name] = [{"label": page["src"], "from": page["sent"], "tone": "solid" if page["reply"] else "dashed"} for page in sent if not page["lost"]]
        is_repeated, lost = len(rows[name]) > 2, [page for page in sent if page["lost"]]
        rows[name] += [{"label": f"{len(lost)} lost", "from": page["sent"], "tone": "faded"} for page in lost[-1:]]
        if is_repeated:
            rows[name] = [{"label": "paged again and again", "from": sent[0]["sent"], "to": sent[-1]["sent"], "tone": "bad"}]
    if not rows:
        return "No router has paged anybody."
    known = {}
    for name in running_and_crashed(run):
        known[name] = {}
        for incident, record in run.nodes.get(name, {}).get("known", {}).items():
            if isinstance(record, dict):
                is_open = record.get("state") != "acknowledged"
                known[name][incident] = {"label": record.get("state"), "note": f"level {record.get('level')}" if is_open else None}
    times = waterfall("Pages, and the router that sent each", rows, span=[0, 2000 * (int(run.now // 2000) + 1)])
    records = {"kind": "table", "title": "Records that each router knows", "rows": known, "notes": down(run)}
    return [times, records] if any(known.values()) else [times]
