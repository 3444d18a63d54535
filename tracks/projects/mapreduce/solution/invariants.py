"""A task can run several times, so its result must not depend on the attempt."""
from typing import Any

from sim import invariant

results: dict[tuple[str, int], dict] = {}


@invariant
def every_attempt_gives_the_same_result(node: Any) -> None:
    for (job, partition), result in node.reduced.items():
        first = results.setdefault((job, partition), result)
        assert result == first, f"{node.id} has another result for partition {partition} of {job} than an earlier attempt."
