# `uuid4` draws from `random` only until a program seeds it. Otherwise all nodes would create the same UUIDs.
import random


def seed(*args: object, **options: object) -> None:
    random.seed(*args, **options)
    _sim_py_entropy.note_seed()
