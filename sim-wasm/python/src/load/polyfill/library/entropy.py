# Randomness that CPython takes from the operating system. It follows from the node's seed, but not from `random.seed`.
import random

_sources = {}


def source() -> random.Random:
    # Creating a generator changes the seeds of later ones, so only a program that draws from it has one.
    if "system" not in _sources:
        _sources["system"] = random.Random()
    return _sources["system"]


def uuid_source() -> Any:
    return source() if "seeded" in _sources else random


def note_seed() -> None:
    _sources["seeded"] = random
