# Tests the patch `class-bodies`. CPython 3.12 passes these assertions too.
def constant(function):
    return function(None)


class Outer:
    low, high = 1, 2
    a = b = [low]
    a.append(high)
    high += 1

    class Inner:
        name = "inner"

    kind = Inner.name

    @constant
    def answer(self):
        return 42


assert (Outer.low, Outer.high, Outer.b, Outer.kind, Outer.answer) == (1, 3, [1, 2], "inner", 42)
