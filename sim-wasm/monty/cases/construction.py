# Tests the patch `construction`. CPython 3.12 passes these assertions too.
class Plain:
    pass


class Single:
    made = None

    def __new__(cls, value, *, step=0):
        cls.made = cls.made or Plain.__new__(cls)
        return cls.made

    def __init__(self, value, *, step=0):
        self.value = value + step

    def __class_getitem__(cls, key):
        return cls, key


assert Single(1) is Single(2, step=3) and Single.made.value == 5 and Single[int] == (Single, int)
