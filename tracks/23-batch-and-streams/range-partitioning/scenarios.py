"""Workers sort inputs that are skewed, already sorted, unevenly spread, or nearly empty."""
from lib.evidence import happened
from lib.inputs import large
from lib.requests import ask_all, text
from lib.staged import check_stage
from sim import client, cluster, random, scenario, sleep, trace, uniform

CHECKS = ["sorted-overall", "even-partitions", "small-sample", "right-borders"]


def words(count, rare):
    """Records in random order. The share `rare` of them has the count 1."""
    numbers = random.sample(range(1000, 9999), count)
    return [[1 if random.random() < rare else 1000 // random.randint(1, 200), f"w{number}"] for number in numbers]


class Job:
    def __init__(self, workers):
        self.workers, self.caller = cluster(nodes=workers + 1, latency=uniform(1, 20))[1:], client()

    async def sort(self, context, inputs):
        for worker, records in zip(self.workers, inputs):
            self.caller.send(worker, {"type": "load", "records": records})
        await sleep(1)
        op = await self.caller.call("n1", {"type": "sort"}, timeout=300)
        said = f"{context} In the sort at {op.sent_at:,.0f} ms,"
        check_stage("sorted-overall", op.ok, f"{said} the client got {text(op.body)} (expected: sort_ok).", op)
        if not op.ok:
            return
        pool = []
        for worker, records in zip(self.workers, inputs):
            message = trace.messages(src=worker, type="sample_ok")[-1]
            sent, most = len(message["body"]["records"] or []), (len(records) + 9) // 10
            reason = f"{said} {worker} sent {sent} of its {len(records)} records to n1 (expected: at most {most})."
            check_stage("small-sample", sent <= most, reason, message)
            pool += message["body"]["records"] or []
        said = f"{context} In the sort from {op.sent_at:,.0f} to {op.done_at:,.0f} ms,"
        reads = await ask_all(self.caller, self.workers, {"type": "read"}, timeout=50)
        parts, points = [read.body["records"] if read.ok else [] for read in reads], op.body["points"]
        found, expected = [record for part in parts for record in part], sorted([r for part in inputs for r in part])
        reason = f"{said} the workers ended up with {len(found)} records (expected: {len(expected)})."
        check_stage("sorted-overall", len(found) == len(expected), reason, reads)
        for first, right in [(a, b) for a, b in zip(found, expected) if a != b][:1]:
            reason = f"{said} the split points were {points}, and the output has {first} where {right} belongs."
            check_stage("sorted-overall", False, reason, reads)
        # With 4 workers, a partition gets at most 19 records too many from rounding, and 9 from each worker's stride.
        sizes, most = [len(part) for part in parts], len(expected) // len(parts) + 60
        reason = f"{said} the split points {points} gave partitions of {sizes} records (expected: at most {most} each)."
        check_stage("even-partitions", max(sizes) <= most, reason, [op, *reads])
        for index, part in enumerate(parts[:-1]):
            is_right = not part or part[-1] not in points[index:]
            reason = f"{said} the split point {part[-1] if part else None} was in partition {index}, "
            reason += "which should end just before that point."
            check_stage("right-borders", is_right, reason, reads[index])
        wanted = [record for records in inputs for record in sorted(records)[::10]]
        for record in [record for record in wanted if record not in pool][:1]:
            reason = f"{said} no sample had {record}. A worker should take every tenth record in sorted order, "
            check_stage("small-sample", False, reason + "beginning with its smallest.", op)
        # A share is rounded up, and may have one more, because a point can lie on either side of a border.
        shares = [len([record for record in part if record in wanted]) for part in parts]
        most = (len(wanted) + len(parts) - 1) // len(parts) + 1
        reason = f"{said} the split points divided the {len(wanted)} sampled records into shares of {shares} "
        check_stage("even-partitions", max(shares) <= most, reason + f"(expected: at most {most} each).", op)


@scenario("Most words are rare", checks=CHECKS)
async def skewed():
    job = Job(4)
    for context, rare in [("Most counts were small.", 0), ("Most words had the count 1.", 0.7)]:
        records = words(600, rare)
        await job.sort(context, [records[index::4] for index in range(4)])
    happened(operations=10)


@scenario("The input is sorted, or unevenly spread", checks=CHECKS)
async def uneven():
    job, records = Job(3), sorted(words(600, 0.2))
    await job.sort("Each worker's input was already sorted.", [records[index::3] for index in range(3)])
    inputs = [records[560:], records[:520], records[520:560]]
    await job.sort("n3 had 520 small records, and the others 40 large ones each.", inputs)
    inputs = [[records[row + 60 * column] for row in range(60) for column in range(10)], [], []]
    await job.sort("Only n2 had records, and every tenth one in its file was among the smallest.", inputs)
    happened(operations=12)


@scenario("There are few records, or none", checks=CHECKS, seeds=1)
async def tiny():
    job = Job(4)
    await job.sort("There were only three records.", [[], words(3, 0.5), [], []])
    await job.sort("The number of sampled records wasn't a multiple of 4.", [words(110, 0.5), [], [], []])
    await job.sort("There were no records.", [[], [], [], []])
    happened(operations=10)


@scenario("One worker has over a thousand records", checks=CHECKS, seeds=1)
async def large_input():
    records = [[count, random.choice(["", "Z", "é", "a" * 20]) + word] for count, word in words(large(1100), 0.8)]
    await Job(2).sort("n2 had nearly all records.", [records[1:], records[:1]])
    happened(operations=1)
